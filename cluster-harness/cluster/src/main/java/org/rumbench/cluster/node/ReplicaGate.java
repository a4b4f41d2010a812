package org.rumbench.cluster.node;

import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.handoff.StandIn;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaPage;
import org.rumbench.cluster.message.ReplicaRead;
import org.rumbench.cluster.message.ReplicaScan;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaValue;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.replica.AnswerSink;
import org.rumbench.cluster.replica.Replica;
import org.rumbench.cluster.topology.Topology;

/// The way from coordinators to this node's replica and stand-in. It refuses requests that were routed before the
/// latest move began, and knows when those that it admitted earlier have been answered, parked writes included.
final class ReplicaGate {
  private final Replica replica;
  private final StandIn standIn;
  private final Consumer<AnswerSink> beforeRefusal;
  private final Runnable onBarrier;
  private final Function<ReplicaWrite, ReplicaStatus> ownership;
  /// By coordinator, reused as long as its link and the fence stay the same.
  private final @Nullable CountedSink[] sinks = new @Nullable CountedSink[Topology.ID_BOUND];
  private int fenceEpoch;
  private int writeFenceEpoch;
  private int inFlight;
  private int inFlightBeforeFence;

  /// `beforeRefusal` sends the coordinator the view, so that it can begin again when the refusal arrives.
  /// `ownership` says whether the replica may take a write.
  ReplicaGate(
      Replica replica, StandIn standIn, Consumer<AnswerSink> beforeRefusal, Runnable onBarrier,
      Function<ReplicaWrite, ReplicaStatus> ownership) {
    this.ownership = ownership;
    this.replica = replica;
    this.standIn = standIn;
    this.beforeRefusal = beforeRefusal;
    this.onBarrier = onBarrier;
  }

  /// Refuses requests of epochs below this one from now on.
  void fence(int epoch) {
    writeFenceEpoch = Math.max(writeFenceEpoch, epoch);
    fenceReads(epoch);
  }

  /// The same for reads and scans alone.
  void fenceReads(int epoch) {
    if (epoch > fenceEpoch) {
      fenceEpoch = epoch;
      inFlightBeforeFence = inFlight;
      Arrays.fill(sinks, null);
    }
  }

  boolean hasPassedBarrier() {
    return inFlightBeforeFence == 0;
  }

  void read(ReplicaRead read, AnswerSink sink) {
    if (isFenced(read.epoch)) {
      ReplicaValue refusal = new ReplicaValue();
      refusal.requestId = read.requestId;
      refusal.status = refuse(sink, refusal.text);
      sink.onValue(refusal);
    } else if (read.standsInFor >= 0) {
      standIn.read(read, admit(sink));
    } else {
      replica.read(read, admit(sink));
    }
  }

  void write(ReplicaWrite write, AnswerSink sink) {
    ReplicaStatus status = write.epoch < writeFenceEpoch ? ReplicaStatus.WRONG_EPOCH : ownership.apply(write);
    if (status != ReplicaStatus.OK) {
      ReplicaAck refusal = new ReplicaAck();
      refusal.requestId = write.requestId;
      refusal.text.wrapText("a new owner is not ready for the partition");
      refusal.status = status == ReplicaStatus.WRONG_EPOCH ? refuse(sink, refusal.text) : status;
      sink.onAck(refusal);
    } else if (write.standsInFor >= 0) {
      standIn.write(write, admit(sink));
    } else {
      replica.write(write, admit(sink));
    }
  }

  void scan(ReplicaScan scan, AnswerSink sink) {
    if (isFenced(scan.epoch)) {
      ReplicaPage refusal = new ReplicaPage();
      refusal.requestId = scan.requestId;
      refusal.status = refuse(sink, refusal.text);
      sink.onPage(refusal);
    } else {
      replica.scan(scan, admit(sink));
    }
  }

  private boolean isFenced(int epoch) {
    return epoch < fenceEpoch;
  }

  private ReplicaStatus refuse(AnswerSink sink, ByteRegion text) {
    beforeRefusal.accept(sink);
    text.wrapText("the cluster view has changed");
    return ReplicaStatus.WRONG_EPOCH;
  }

  private AnswerSink admit(AnswerSink sink) {
    CountedSink counted = sinks[sink.coordinatorId()];
    if (counted == null || !counted.target.equals(sink)) {
      counted = new CountedSink(sink);
      sinks[sink.coordinatorId()] = counted;
    }
    inFlight++;
    return counted;
  }

  private final class CountedSink implements AnswerSink {
    private final AnswerSink target;
    private final int admittedEpoch = fenceEpoch;

    CountedSink(AnswerSink target) {
      this.target = target;
    }

    private AnswerSink answered() {
      inFlight--;
      if (admittedEpoch != fenceEpoch && --inFlightBeforeFence == 0) {
        onBarrier.run();
      }
      return target;
    }

    @Override
    public int coordinatorId() {
      return target.coordinatorId();
    }

    @Override
    public void onValue(ReplicaValue message) {
      answered().onValue(message);
    }

    @Override
    public void onAck(ReplicaAck message) {
      answered().onAck(message);
    }

    @Override
    public void onPage(ReplicaPage message) {
      answered().onPage(message);
    }
  }
}
