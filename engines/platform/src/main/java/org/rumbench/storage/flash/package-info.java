/// A model of a flash drive and of the file system's allocator above it. It counts page writes and erases; it stores no
/// data and takes no time.
@NullMarked
package org.rumbench.storage.flash;

import org.jspecify.annotations.NullMarked;
