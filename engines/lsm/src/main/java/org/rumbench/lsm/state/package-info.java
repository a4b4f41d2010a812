/// What a read sees: immutable, reference-counted states of memtables and a disk component, and snapshots.
@NullMarked
package org.rumbench.lsm.state;

import org.jspecify.annotations.NullMarked;
