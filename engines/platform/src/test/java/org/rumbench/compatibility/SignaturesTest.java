package org.rumbench.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The API check tells breaking changes from additions. Each nested type stands for one release of a type.
public class SignaturesTest {
  public interface Spi {
    List<String> get(int key);
  }

  public interface WithDefault extends Spi {
    default void run() {}
  }

  public interface WithAbstract extends Spi, Runnable {}

  public interface OtherParameter {
    List<String> get(long key);
  }

  public interface OtherElement {
    List<Long> get(int key);
  }

  public interface Throwing {
    List<String> get(int key) throws IOException;
  }

  interface Hidden extends Spi {}

  public record Row(int count) {}

  public record Wider(int count, long bytes) {}

  public record WiderWithOldConstructor(int count, long bytes) {
    public WiderWithOldConstructor(int count) {
      this(count, 0);
    }
  }

  public static class Base {
    protected void hook() {}
  }

  public static final class FinalClass extends Base {}

  public static class FinalMethod extends Base {
    @Override
    protected final void hook() {}
  }

  public enum One { A }

  public enum Two { A, B }

  private static List<String> breaks(Class<?> before, Class<?> after) {
    return Signatures.breaks(Signatures.of(before, supertype -> false), after);
  }

  @Test
  void allowsAdditionsAndMovesToASupertype() {
    assertThat(breaks(Spi.class, WithDefault.class)).isEmpty();
    assertThat(breaks(Row.class, WiderWithOldConstructor.class)).isEmpty();
    assertThat(breaks(One.class, Two.class)).isEmpty();
  }

  @Test
  void findsRemovals() {
    assertThat(breaks(Row.class, Wider.class)).containsExactly("removed or changed: new(int)");
    assertThat(breaks(Two.class, One.class)).containsExactly("removed or changed: B");
    assertThat(breaks(Spi.class, Hidden.class)).contains("removed or changed: (interface)");
    assertThat(PublicApi.breaks("org.rumbench.Gone\r\n  (class)\r\njava.lang.Runnable\r\n  stop(): void\r\n"))
        .containsExactly("org.rumbench.Gone: removed or moved", "java.lang.Runnable: removed or changed: stop(): void");
  }

  @Test
  void findsChangedSignatures() {
    for (Class<?> changed : List.of(OtherParameter.class, OtherElement.class, Throwing.class)) {
      assertThat(breaks(Spi.class, changed)).contains("removed or changed: get(int): List<String> abstract");
    }
  }

  @Test
  void findsWhatBreaksImplementations() {
    String expected = "needs a default implementation: run(): void abstract";
    assertThat(breaks(Spi.class, WithAbstract.class)).containsExactly(expected);
    assertThat(breaks(WithDefault.class, WithAbstract.class)).contains(expected);
    assertThat(breaks(Base.class, FinalClass.class)).containsExactly("removed or changed: (extensible)");
    assertThat(breaks(Base.class, FinalMethod.class)).containsExactly("removed or changed: hook(): void protected");
  }
}
