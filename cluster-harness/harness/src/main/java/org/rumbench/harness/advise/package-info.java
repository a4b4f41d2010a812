/// Which design suits a workload at a size that is too large to try. A question enters; forecasts, experiment files
/// and advice leave. The command runs the experiments, and designs are known only through their cost models.
@NullMarked
package org.rumbench.harness.advise;

import org.jspecify.annotations.NullMarked;
