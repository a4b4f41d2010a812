/// The throughput at which simulated disks would be fully busy, from the disk time of a store that keeps up.
@NullMarked
package org.rumbench.study.saturation;

import org.jspecify.annotations.NullMarked;
