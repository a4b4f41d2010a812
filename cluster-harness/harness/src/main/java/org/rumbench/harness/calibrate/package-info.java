/// Fits the device model to a real disk, and checks the fit on a load that it has not seen.
@NullMarked
package org.rumbench.harness.calibrate;

import org.jspecify.annotations.NullMarked;
