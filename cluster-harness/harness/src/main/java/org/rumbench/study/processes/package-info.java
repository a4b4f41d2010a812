/// CPU, memory and device bytes of each node, where nodes are processes.
@NullMarked
package org.rumbench.study.processes;

import org.jspecify.annotations.NullMarked;
