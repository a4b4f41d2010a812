/// Segments, hint files and the manifest: their layouts, readers and writers. The store decides when they are written.
@NullMarked
package org.rumbench.bitcask.file;

import org.jspecify.annotations.NullMarked;
