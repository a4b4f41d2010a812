package org.rumbench.storage.sim;

import org.rumbench.storage.IoPurpose;

/// What write-back hands to the device, in pages of [Device#PAGE_BYTES]. File ids are never reused.
public interface PageListener {
  /// Pages are written. A partial last page is written again once it has grown.
  void onWritten(int fileId, long firstPage, int pages, IoPurpose purpose);

  /// The file's pages from `keptPages` on are free.
  void onTruncated(int fileId, long keptPages);

  /// All pages of the file are free.
  void onRemoved(int fileId);
}
