/// Tests of anti-entropy.
@NullMarked
package org.rumbench.cluster.antientropy;

import org.jspecify.annotations.NullMarked;
