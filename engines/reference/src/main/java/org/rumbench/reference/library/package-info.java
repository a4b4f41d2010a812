/// Users' own libraries as designs: in Java, or behind the C interface of `engines/example-native/rumbench_engine.h`.
@NullMarked
package org.rumbench.reference.library;

import org.jspecify.annotations.NullMarked;

