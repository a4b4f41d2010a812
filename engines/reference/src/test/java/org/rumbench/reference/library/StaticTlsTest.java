package org.rumbench.reference.library;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.rumbench.reference.system.UserFile;

@EnabledOnOs(OS.LINUX)
class StaticTlsTest {
  @Test
  void aLargeBlockIsNamedAsTheCause() {
    String header = "#include <lmdb.h>";
    Path library = LmdbFactory.build("tls", header, header + """

        static __thread char block[16384] __attribute__((tls_model("initial-exec")));
        char *tls_block(void) { return block; }
        """);

    assertThatThrownBy(() -> new NativeLibrary(new UserFile("library", library.toString())))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("static TLS");
  }
}
