/// Tests of lanes on real threads.
@NullMarked
package org.rumbench.cluster.replica.system;

import org.jspecify.annotations.NullMarked;
