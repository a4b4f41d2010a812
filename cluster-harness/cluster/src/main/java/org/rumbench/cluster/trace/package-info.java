/// Request tracing: where the time of a request went, along the reply that completed its quorum.
///
/// Each hop stamps a `RequestPath`, and each thread that calls an engine logs its activity in a `ThreadTimeline`. Paths
/// travel beside the messages, through memory. So tracing needs one process and one clock, and it changes no message,
/// schedules no task and draws no random number. Which requests count as slow is not decided here.
@NullMarked
package org.rumbench.cluster.trace;

import org.jspecify.annotations.NullMarked;
