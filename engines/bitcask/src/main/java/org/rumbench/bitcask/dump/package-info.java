/// Prints the files of a Bitcask store for `rumbench dump`.
@NullMarked
package org.rumbench.bitcask.dump;

import org.jspecify.annotations.NullMarked;
