package org.rumbench.engine.frame;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.rumbench.engine.EngineEvent;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.builtin.TestScheduler;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;
import org.rumbench.runtime.Step;
import org.rumbench.storage.DeviceException;

/// The test completes each fsync itself, to reach orders that the engine contracts meet only by chance.
class EngineFrameTest {
  private final TestScheduler scheduler = new TestScheduler();
  private final List<EngineEvent> events = new ArrayList<>();
  private final EngineFrame frame =
      new EngineFrame(scheduler.context(EngineOptions.of(List.of(), Map.of()), events::add), "memtables", "debt");
  private final List<Completion> fsyncs = new ArrayList<>();
  private final GroupCommit commit = frame.newGroupCommit(fsyncs::add);
  private final RuntimeException broken = new DeviceException("broken", null);

  @Test
  void writesDuringAnFsyncShareTheNextOne() {
    List<Completion> writes = List.of(commit.sync(), commit.sync(), commit.sync());
    fsyncs.get(0).complete();
    assertThat(writes).extracting(Completion::isDone).containsExactly(true, false, false);
    fsyncs.get(1).complete();
    assertThat(writes).allMatch(write -> write.isDone() && write.failure() == null);
    assertThat(fsyncs).hasSize(2);
  }

  @Test
  void writesDuringABarrierShareTheFsyncAfterIt() {
    Completion barrier = new Completion();
    GroupCommit ordered = frame.newGroupCommitWithBarriers(synced -> {
      if (!barrier.isDone()) {
        return barrier;
      }
      fsyncs.add(synced);
      return null;
    });
    Completion both = ordered.sync().and(ordered.sync());
    barrier.complete();
    assertThat(both.isDone()).isFalse();
    fsyncs.get(0).complete();
    assertThat(both.isDone()).isTrue();
  }

  @Test
  void acknowledgesNothingAfterAFailedFsync() {
    Completion covered = commit.sync();
    Completion queued = commit.sync();
    fsyncs.get(0).fail(broken);
    Completion racing = commit.sync();
    fsyncs.get(1).complete();
    assertThat(List.of(covered, queued, racing)).allMatch(write -> broken.equals(write.failure()));
    assertThatThrownBy(frame::checkWritable).isSameAs(broken);
  }

  @Test
  void closingGivesEveryWriteAndJobOneOutcome() {
    List<Completion> writes = List.of(commit.sync(), commit.sync());
    Completion released = new Completion();
    frame.close(released::complete);
    frame.close(released::complete);
    fsyncs.get(0).complete();
    scheduler.runFor(0);
    assertThat(released.isDone()).isTrue();
    assertThat(writes).allMatch(write -> write.failure() instanceof IllegalStateException);
    JobHandle late = frame.jobs().submit(WaitingJob.of("late", Completion::done), Priority.FLUSH);
    assertThat(late.completion().failure()).isInstanceOf(CancellationException.class);
  }

  @Test
  void chargesAStallToItsFirstCause() {
    frame.stalls().begin(1, "backlog");
    frame.stalls().begin(0, "full");
    scheduler.runFor(7);
    EngineMetrics.Stalls during = frame.stalls().metrics();
    frame.stalls().end();
    scheduler.runFor(5);
    assertThat(frame.stalls().metrics()).isEqualTo(during);
    assertThat(during.causes())
        .containsExactly(new EngineMetrics.StallCause("memtables", 0, 0), new EngineMetrics.StallCause("debt", 1, 7));
    assertThat(events).containsExactly(new EngineEvent.StallBegan(0, "backlog"), new EngineEvent.StallEnded(7, 7));
  }

  @Test
  void noWriterWaitsForAFailedStore() {
    List<String> woken = new ArrayList<>();
    frame.stalls().begin("full");
    frame.stalls().onWritable(() -> woken.add("before"));
    scheduler.runFor(0);
    assertThat(woken).isEmpty();
    frame.fail(broken);
    frame.stalls().begin("full");
    frame.stalls().onWritable(() -> woken.add("after"));
    scheduler.runFor(0);
    assertThat(woken).containsExactly("before", "after");
  }

  @Test
  void aWaitingJobFailsWithItsWork() {
    Job job = WaitingJob.of("flush", commit::sync);
    assertThat(job.step(1)).isInstanceOf(Step.Awaits.class);
    fsyncs.get(0).fail(broken);
    assertThatThrownBy(() -> job.step(1)).isSameAs(broken);
  }
}
