/// Automatic scaling: a pure policy that follows the offered load, and the study that applies it to a cluster.
@NullMarked
package org.rumbench.study.scaling;

import org.jspecify.annotations.NullMarked;
