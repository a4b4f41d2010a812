/// Plans with external engines; the package is that of the rules that it tests.
@NullMarked
package org.rumbench.harness.plan.sizing;

import org.jspecify.annotations.NullMarked;
