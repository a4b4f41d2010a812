/// Cost models whose running time does not depend on the size of the store, and the parts that designs share. They
/// compute with expected values and do no I/O. This package is not part of the stable engine SPI.
@NullMarked
package org.rumbench.engine.cost;

import org.jspecify.annotations.NullMarked;
