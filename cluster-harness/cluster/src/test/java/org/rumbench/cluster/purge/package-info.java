/// Tests of purging.
@NullMarked
package org.rumbench.cluster.purge;

import org.jspecify.annotations.NullMarked;
