/// How a point is measured: the keys of the method, the script that follows from them, and planned points and cells.
///
/// It must not know how data, memory and threads are sized.
@NullMarked
package org.rumbench.harness.plan.method;

import org.jspecify.annotations.NullMarked;
