/// The trace file: recorded traffic as a key table and a sequence of operations with times, sizes and TTLs.
/// It knows neither the source formats nor the driver. The layout is documented in docs/internals/traces.md.
@NullMarked
package org.rumbench.workload.trace;

import org.jspecify.annotations.NullMarked;
