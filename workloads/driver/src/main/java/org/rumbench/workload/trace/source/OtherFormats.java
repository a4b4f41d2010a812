package org.rumbench.workload.trace.source;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// Formats that cannot be imported, but can be named.
final class OtherFormats {
  static final String CONVERT = "convert it to CSV with the header op,key,size (docs/workloads.md)";
  static final int HEAD_BYTES = 512;

  private static final String UNPACK = "unpack it first; only gzip and zstd are read directly";
  private static final int TAR_MAGIC_OFFSET = 257;

  private OtherFormats() {}

  /// Throws if the file, which begins with `head`, is one of them.
  static void refuse(String fileName, byte[] head) {
    String text = new String(head, StandardCharsets.ISO_8859_1);
    String hex = HexFormat.of().formatHex(head);
    String problem;
    if (text.startsWith("ustar", TAR_MAGIC_OFFSET) && text.contains("\0")) {
      problem = "a tar archive; " + UNPACK;
    } else if (hex.matches("(fd377a585a00|425a683.3141|04224d18|377abcaf271c).*")) {
      problem = "compressed with xz, bzip2, LZ4 or 7-Zip; " + UNPACK;
    } else if (hex.startsWith("504b0304")) {
      problem = "a ZIP archive or a workbook; unpack it, or save it as CSV";
    } else if (fileName.contains("oracleGeneral") && text.contains("\0")) {
      problem = "libCacheSim's oracleGeneral format; " + CONVERT;
    } else if (text.matches("(?s)\\d+ REST\\.[A-Z]+\\.OBJECT .*")) {
      problem = "an IBM object-store trace; " + CONVERT;
    } else if (text.contains("feedcafedeadbeef") && text.contains("\0")) {
      problem = "a binary RocksDB trace; convert it with trace_analyzer -convert_to_human_readable_trace";
    } else {
      return;
    }
    throw new IllegalArgumentException("this is " + problem);
  }
}
