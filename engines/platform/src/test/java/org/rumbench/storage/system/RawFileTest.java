package org.rumbench.storage.system;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.storage.StorageException;
import org.rumbench.storage.StorageFullException;

final class RawFileTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
       5 | false | errno 5
      23 | false | errno 23 (too many open files in the system; raise fs.file-max)
      24 | false | errno 24 (too many open files; raise the limit with ulimit -n)
      28 | true  | errno 28 (no space left on the device; free some)
      """)
  void aLackOfFilesOrSpaceIsNamedInWords(int errno, boolean isFull, String ending) {
    StorageException failure = RawFile.failure("open", "data/log", errno);

    assertThat(failure).hasMessage("open of data/log failed, " + ending);
    assertThat(failure instanceof StorageFullException).isEqualTo(isFull);
  }
}
