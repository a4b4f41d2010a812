/// Like-for-like metrics for comparing Rumbench's cluster with an external store.
@NullMarked
package org.rumbench.study.parity;

import org.jspecify.annotations.NullMarked;
