package org.rumbench.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ForwardingStorageTest {
  /// The compiler does not notice a default method that is left out.
  @Test
  void forwardsAllButWhatWouldLeadPastTheWrapper() {
    Stream<String> notForwarded = Stream.of(ForwardingStorage.class.getMethods())
        .filter(method -> method.getDeclaringClass() == Storage.class)
        .map(Method::getName);

    assertThat(notForwarded).containsExactlyInAnyOrder("create", "open", "sub", "directory");
  }
}
