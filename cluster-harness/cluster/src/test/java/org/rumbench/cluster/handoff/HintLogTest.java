package org.rumbench.cluster.handoff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.Storage;
import org.rumbench.storage.sim.MemoryMedium;

class HintLogTest {
  @Test
  void storageMayCloseWhileTheLastFsyncOfAFileIsInFlight() {
    SimRuntime runtime = new SimRuntime(1);
    MemoryMedium disk = new MemoryMedium();
    Storage storage = disk.open(runtime.environment("node"));
    HintLog log = new HintLog(storage, 2, false, () -> 1);
    ReplicaWrite write = new ReplicaWrite();
    write.key.wrapText("key");
    write.value.wrapText("value");
    write.version = 1;
    log.append(write);
    String name = Objects.requireNonNull(log.first());

    storage.close();
    runtime.runUntilIdle();

    HintLog reopened = new HintLog(disk.open(runtime.environment("node")), 2, false, () -> 2);
    reopened.found(name);
    List<String> values = new ArrayList<>();
    reopened.read(hint -> values.add(hint.value.text()));
    assertThat(values).containsExactly("value");
  }
}
