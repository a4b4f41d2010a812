/// Follows the amplifications and memory over the data size, beside their forecast.
@NullMarked
package org.rumbench.study.size;

import org.jspecify.annotations.NullMarked;
