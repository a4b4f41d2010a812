/// Latency over load: a ladder of offered rates, and the highest one that meets a latency target.
@NullMarked
package org.rumbench.study.ladder;

import org.jspecify.annotations.NullMarked;
