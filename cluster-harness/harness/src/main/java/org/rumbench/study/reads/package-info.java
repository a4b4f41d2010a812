/// Compares what gets and scans read from files, at equal memory.
@NullMarked
package org.rumbench.study.reads;

import org.jspecify.annotations.NullMarked;
