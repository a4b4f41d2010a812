/// The slow-request study: splits the response time of the slowest 1 % of requests by cause.
///
/// Paths come from `org.rumbench.cluster.trace`. This package adds the driver's queue and GC pauses, and aggregates.
@NullMarked
package org.rumbench.study.slow;

import org.jspecify.annotations.NullMarked;
