package org.rumbench.harness.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class IdlePriorityTest {
  /// In a thread's `stat`, counted after its name.
  private static final int POLICY = 38;

  private static String policy(Path thread) throws IOException {
    String stat = Files.readString(thread.resolve("stat"));
    return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[POLICY];
  }

  @Test
  void onlyTheNamedThreadsGetIt() throws IOException {
    CompletableFuture<Path> named = new CompletableFuture<>();
    Path self = Path.of("/proc/thread-self");
    Thread.ofPlatform().daemon().name("to-be-idle").start(() -> {
      try {
        named.complete(self.toRealPath());
      } catch (IOException e) {
        named.completeExceptionally(e);
      }
      new CompletableFuture<Void>().join();
    });
    String before = policy(named.join());

    assertThat(IdlePriority.giveTo("to-be-")).isOne();

    assertThat(policy(named.join())).as("SCHED_IDLE").isEqualTo("5");
    assertThat(policy(self)).isEqualTo(before);
    assertThat(IdlePriority.giveTo("no-such-thread")).isZero();
  }
}
