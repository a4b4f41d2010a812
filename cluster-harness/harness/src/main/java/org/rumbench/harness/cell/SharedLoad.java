package org.rumbench.harness.cell;

import java.util.ArrayList;
import java.util.List;
import org.rumbench.harness.machine.Machine;
import org.rumbench.harness.plan.Share;
import org.rumbench.result.DriverExtent;
import org.rumbench.result.DriverPhase;
import org.rumbench.result.DriverShare;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.workload.LiveBytes;

/// What is recorded of a cell beside its figures when several drivers share its load, so that their parts can be merged.
/// One owner.
final class SharedLoad {
  private final Share share;
  private final String meeting;
  private final List<DriverExtent> extents = new ArrayList<>();
  private String hash = "";

  SharedLoad(Share share, String meeting) {
    this.share = share;
    this.meeting = meeting;
  }

  /// Takes the hash over the share of the operations.
  void hash(String hex) {
    hash = hex;
  }

  /// Takes what this driver had written since all was loaded, and what it knows to be stored.
  void extent(String point, long writtenBytes, LiveBytes.Extent live) {
    extents.add(new DriverExtent(point, writtenBytes, live.highBytes(), live.highBytes() - live.lowBytes()));
  }

  /// Says that the figures are those of a share.
  Mark mark() {
    return new Mark(MarkKind.SHARE, "the shard of driver " + share + " only; ./rumbench merge combines the shards");
  }

  /// The record of this driver, whose figures the phases are.
  DriverShare record(List<Phase> phases) {
    return new DriverShare(share.driver(), share.drivers(), meeting, Machine.hostName(), hash,
        phases.stream().map(DriverPhase::of).toList(), extents);
  }
}
