/// Which designs are installed: the built-in ones, external engines and plugins.
///
/// It must not know the workload, the cluster or the experiment file.
@NullMarked
package org.rumbench.harness.plan.engines;

import org.jspecify.annotations.NullMarked;
