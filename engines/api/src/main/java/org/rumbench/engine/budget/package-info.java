/// One memory budget for any design: the engine takes what it needs, and a cache of file pages gets the rest.
///
/// The cache lies above the byte ledger, like an engine's own block cache: a hit is not a file read.
@NullMarked
package org.rumbench.engine.budget;

import org.jspecify.annotations.NullMarked;
