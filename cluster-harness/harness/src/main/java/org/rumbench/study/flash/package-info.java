/// The study of log stacking: what a flash drive adds to the write amplification of the cluster and the engine.
@NullMarked
package org.rumbench.study.flash;

import org.jspecify.annotations.NullMarked;
