/// The seam for what an experiment measures beyond the core. Each subpackage is one [Study], found as a service; no
/// other package may name it.
@NullMarked
package org.rumbench.study;

import org.jspecify.annotations.NullMarked;
