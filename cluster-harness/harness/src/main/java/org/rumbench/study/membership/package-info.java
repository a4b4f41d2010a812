/// Joins, leaves, replacements and lost disks under load: runs them, and reports what moving the data cost.
@NullMarked
package org.rumbench.study.membership;

import org.jspecify.annotations.NullMarked;
