/// What modelled devices did in each phase, beside the latencies and the assumptions behind them.
@NullMarked
package org.rumbench.study.device;

import org.jspecify.annotations.NullMarked;
