/// What engines use of the machine without a seam, since no simulation depends on it: memory outside the heap, and the
/// hint for spin loops.
@NullMarked
package org.rumbench.coding.system;

import org.jspecify.annotations.NullMarked;
