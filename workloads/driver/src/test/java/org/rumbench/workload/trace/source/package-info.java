/// Tests of the trace readers.
@NullMarked
package org.rumbench.workload.trace.source;

import org.jspecify.annotations.NullMarked;
