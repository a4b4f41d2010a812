/// Checks the promised API against stored signatures, for the tests of other modules.
@NullMarked
package org.rumbench.compatibility;

import org.jspecify.annotations.NullMarked;
