/// The loss of a data centre: availability, latency, and acknowledged writes that no other data centre has.
@NullMarked
package org.rumbench.study.datacenter;

import org.jspecify.annotations.NullMarked;
