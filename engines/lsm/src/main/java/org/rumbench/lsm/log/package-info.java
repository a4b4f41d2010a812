/// The write-ahead log: its port, which a value log may implement, and the default of one file per memtable.
@NullMarked
package org.rumbench.lsm.log;

import org.jspecify.annotations.NullMarked;
