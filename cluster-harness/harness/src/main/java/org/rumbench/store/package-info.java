/// A design as a blocking key-value store, for programs outside the harness. [Store] and [ByteCounts] are the promised
/// API; the other public types serve the YCSB binding and the microbenchmarks, and may change.
@NullMarked
package org.rumbench.store;

import org.jspecify.annotations.NullMarked;
