/// Tests of the trace file.
@NullMarked
package org.rumbench.workload.trace;

import org.jspecify.annotations.NullMarked;
