/// The design `native`, with the LMDB example.
@NullMarked
package org.rumbench.reference.library;

import org.jspecify.annotations.NullMarked;
