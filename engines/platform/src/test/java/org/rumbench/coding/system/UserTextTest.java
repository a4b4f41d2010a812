package org.rumbench.coding.system;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.rumbench.runtime.Seeds;

class UserTextTest {
  private static final int[] CHARACTERS = "a=#x \r\né語😀".codePoints().toArray();

  private static String text(Random random) {
    int[] drawn = random.ints(random.nextInt(40), 0, CHARACTERS.length).map(index -> CHARACTERS[index]).toArray();
    return new String(drawn, 0, drawn.length);
  }

  private static byte[] withoutUtf16(byte[] bytes) throws IOException {
    return UserText.withoutUtf16(new ByteArrayInputStream(bytes)).readAllBytes();
  }

  @Test
  void textReadsTheSameWithEveryByteOrderMark() throws IOException {
    for (long seed : Seeds.of(500).toArray()) {
      String text = text(new Random(seed));

      assertThat(UserText.of(text.getBytes(UTF_8))).as("seed %d", seed).isEqualTo(text);
      for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
        assertThat(UserText.of(("\ufeff" + text).getBytes(charset))).as("seed %d", seed).isEqualTo(text);
      }
    }
  }

  @Test
  void aStreamKeepsItsBytesUnlessItIsUtf16() throws IOException {
    for (long seed : Seeds.of(500).toArray()) {
      Random random = new Random(seed);
      String text = text(random);
      byte[] raw = ("\ufeff" + text).getBytes(UTF_8);
      raw[random.nextInt(raw.length)] = (byte) 0xe9;

      assertThat(withoutUtf16(raw)).as("seed %d", seed).isEqualTo(raw);
      for (Charset charset : List.of(UTF_16LE, UTF_16BE)) {
        assertThat(withoutUtf16(("\ufeff" + text).getBytes(charset))).as("seed %d", seed)
            .isEqualTo(text.getBytes(UTF_8));
      }
    }
  }

  @Test
  void aBrokenXmlDeclarationIsRefused() {
    assertThatIOException().isThrownBy(() -> UserText.of("<?xml".getBytes(UTF_8))).withMessageContaining("XML");
  }

  @Test
  void utf16WithoutItsMarkIsRefused() {
    assertThatIOException().isThrownBy(() -> UserText.of("a=1".getBytes(UTF_16LE)))
        .withMessageContaining("UTF-16 without a byte order mark");
  }

  @Test
  void aTruncatedCharacterIsRefusedWithItsLine() {
    byte[] bytes = {(byte) 0xff, (byte) 0xfe, '\n', 0, 'a'};

    assertThatIOException().isThrownBy(() -> UserText.requireDecoded(UserText.of(bytes), UserText.LINE_COMMENT))
        .withMessageStartingWith("line 2 ");
  }
}
