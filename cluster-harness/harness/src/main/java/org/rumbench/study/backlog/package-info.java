/// Shows what a limit on background work buys in tail latency, and what it defers.
@NullMarked
package org.rumbench.study.backlog;

import org.jspecify.annotations.NullMarked;
