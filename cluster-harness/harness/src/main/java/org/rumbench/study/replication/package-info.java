/// What replication adds to a design: extra reads of replicas, and background work that they do together.
@NullMarked
package org.rumbench.study.replication;

import org.jspecify.annotations.NullMarked;
