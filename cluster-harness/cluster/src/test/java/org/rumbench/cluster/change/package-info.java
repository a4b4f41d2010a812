/// Tests of the stored view and the vote.
@NullMarked
package org.rumbench.cluster.change;

import org.jspecify.annotations.NullMarked;
