/// Plans with external engines; the package is that of the planner.
@NullMarked
package org.rumbench.harness.plan;

import org.jspecify.annotations.NullMarked;
