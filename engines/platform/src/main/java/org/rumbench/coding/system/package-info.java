/// What needs no seam, since no simulation depends on it: memory outside the heap, the hint for spin loops, and the
/// text of a user's file.
@NullMarked
package org.rumbench.coding.system;

import org.jspecify.annotations.NullMarked;
