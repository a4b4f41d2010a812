/// What both LSM trees share: recovery, the write path and its gate, reads, and the scheduling of merges.
/// A tree supplies its disk component and its merges. Parts depend on `TreeParts`, never on the engine.
@NullMarked
package org.rumbench.lsm.core;

import org.jspecify.annotations.NullMarked;
