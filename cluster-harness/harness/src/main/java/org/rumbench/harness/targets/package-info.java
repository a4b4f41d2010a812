/// What a cell drives: a bare engine, an embedded or simulated cluster, or an external store, each with its counters
/// and its clock. Settings enter; node samples and engine events leave. It knows nothing of cells or run records.
@NullMarked
package org.rumbench.harness.targets;

import org.jspecify.annotations.NullMarked;
