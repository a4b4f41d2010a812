/// Tests of anti-entropy that need no cluster.
@NullMarked
package org.rumbench.cluster.antientropy;

import org.jspecify.annotations.NullMarked;
