/// The key directory: an off-heap hash table from each key to its newest record, and its memory accounting. It
/// accesses no file.
@NullMarked
package org.rumbench.bitcask.directory;

import org.jspecify.annotations.NullMarked;
