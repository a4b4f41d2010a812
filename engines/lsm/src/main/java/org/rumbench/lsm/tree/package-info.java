/// The tree of SSTables: its sorted runs, flushes, compactions and stall limits, on the shared `core`.
/// A value log replaces parts of it through [org.rumbench.lsm.tree.LsmPorts].
@NullMarked
package org.rumbench.lsm.tree;

import org.jspecify.annotations.NullMarked;
