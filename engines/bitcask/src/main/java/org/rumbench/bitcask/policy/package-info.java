/// The options, which segments to merge and how fast, and the forecast of what that costs. It does no I/O.
@NullMarked
package org.rumbench.bitcask.policy;

import org.jspecify.annotations.NullMarked;
