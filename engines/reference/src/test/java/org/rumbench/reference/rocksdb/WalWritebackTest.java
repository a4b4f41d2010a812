package org.rumbench.reference.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.reference.system.OwnFiles;

class WalWritebackTest {
  private static final int WRITE_BYTES = 100;

  @TempDir private Path directory;

  @Test
  void itFollowsTheNewestWalAtItsInterval() throws IOException {
    OwnFiles files = new OwnFiles(directory.toString());
    List<String> started = new ArrayList<>();
    WalWriteback writeback = new WalWriteback(files, 4 * WRITE_BYTES, name -> {
      files.startWriteback(name);
      started.add(name);
    });
    Files.writeString(directory.resolve("2000000.sst"), "");

    for (int write = 0; write < 17; write++) {
      Path wal = directory.resolve(write < 10 ? "999999.log" : "1000000.log");
      Files.write(wal, new byte[WRITE_BYTES], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      writeback.onWritten(WRITE_BYTES);
    }

    assertThat(started).containsExactly("999999.log", "999999.log", "1000000.log", "1000000.log");
  }
}
