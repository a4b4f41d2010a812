/// External engines under the harness; the package is that of its test support.
@NullMarked
package org.rumbench.harness.command;

import org.jspecify.annotations.NullMarked;
