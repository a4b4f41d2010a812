/// When deleted and expired data give their space back: the experiments `delete-cost` and `time-series`.
@NullMarked
package org.rumbench.study.reclaim;

import org.jspecify.annotations.NullMarked;
