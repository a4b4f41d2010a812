/// Measures what clients on both sides of a network partition see, and what becomes of their writes after it heals.
@NullMarked
package org.rumbench.study.partition;

import org.jspecify.annotations.NullMarked;
