/// Tests of the tree of SSTables.
@NullMarked
package org.rumbench.lsm.tree;

import org.jspecify.annotations.NullMarked;
