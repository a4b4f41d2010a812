/// The LSM designs: a factory for each compaction policy, with its options and forecast.
/// They open the tree of SSTables in `tree`, which shares `core` (recovery, writes, reads) and `state` with the tree in
/// `twocomponent`. Below these are `log`, `memtable`, `table`, `manifest`, `merge`, `record` and `compaction` (pure
/// policies). None of them knows clusters, workloads or other designs.
@NullMarked
package org.rumbench.lsm;

import org.jspecify.annotations.NullMarked;
