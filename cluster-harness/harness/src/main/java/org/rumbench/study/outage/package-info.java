/// Injects the faults that an experiment declares, and measures availability, latency and recovery around each.
@NullMarked
package org.rumbench.study.outage;

import org.jspecify.annotations.NullMarked;
