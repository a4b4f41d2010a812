package org.rumbench.harness.advise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.rumbench.workload.trace.Trace;
import org.rumbench.workload.trace.TraceOperation;
import org.rumbench.workload.trace.TraceWriter;

/// The fit recovers the parameters from which a trace was drawn.
class TraceFitTest {
  private static final int KEYS = 5_000;

  @Test
  void recoversMixSizesAndHotSet() throws IOException {
    WorkloadProfile fitted = fit(100_000, 0.7, 40);

    assertThat(fitted.keyBytes()).isEqualTo(40);
    assertThat(fitted.valueBytes()).isEqualTo(300);
    assertThat(fitted.getShare()).isEqualTo(0.75);
    assertThat(fitted.spec().requests().hotData()).isEqualTo(0.01);
    assertThat(fitted.spec().requests().hotOperations()).isCloseTo(0.7, within(0.02));
  }

  @Test
  void findsNoSkewInAShortUniformTraceAndKeepsTheRecordSizeOfShortKeys() throws IOException {
    WorkloadProfile fitted = fit(2 * KEYS, 0, 8);

    assertThat(fitted.spec().requests().distribution().settingName()).isEqualTo("uniform");
    assertThat(fitted.recordBytes()).isEqualTo(308);
  }

  @Test
  void countsUntouchedRecordsAsColdAndSaysWhenItShortensKeys() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    TraceWriter writer = new TraceWriter(bytes, "test", 0);
    for (int i = 0; i < KEYS; i++) {
      writer.preload(writer.key(ByteBuffer.allocate(400).putInt(i).array(), 400), 300);
      writer.append(0, TraceOperation.GET, i % (KEYS / 100), 0, 0);
    }
    writer.finish(1, Map.of(), Map.of());

    TraceFit fit = TraceFit.of(Trace.of(MemorySegment.ofArray(bytes.toByteArray())));

    assertThat(fit.settings()).containsEntry("workload.ycsb.hotspotdatafraction", "0.01");
    assertThat(fit.notes().getFirst()).contains("keys of 400 B count as 204 B, which understates memory");
  }

  @Test
  void sizesAQueueByItsPutsAndWarnsOfAtypicalWrites() {
    assertThat(queueBeside(1).settings()).containsEntry("workload.ycsb.fieldlength", "4000");
    assertThat(queueBeside(1).notes().getFirst()).doesNotContain("unreliable");
    assertThat(queueBeside(KEYS).notes().getFirst()).contains("writes of 4,020 B count as 28 B");
  }

  /// Large values that are deleted at once, beside small records that stay.
  private static TraceFit queueBeside(int smallRecords) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    TraceWriter writer = new TraceWriter(bytes, "test", 0);
    for (int i = 0; i < 100 + smallRecords; i++) {
      int key = writer.key(ByteBuffer.allocate(20).putInt(i).array(), 20);
      if (i < 100) {
        writer.append(0, TraceOperation.PUT, key, 4_000, 0);
        writer.append(0, TraceOperation.DELETE, key, 0, 0);
      } else {
        writer.preload(key, 8);
      }
    }
    writer.finish(1, Map.of(), Map.of());
    return TraceFit.of(Trace.of(MemorySegment.ofArray(bytes.toByteArray())));
  }

  private static WorkloadProfile fit(int operations, double hotShare, int keyBytes) throws IOException {
    SplittableRandom random = new SplittableRandom(7);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    TraceWriter writer = new TraceWriter(bytes, "test", 0);
    Set<Integer> seen = new HashSet<>();
    for (int i = 0; i < operations; i++) {
      int number = random.nextInt(random.nextDouble() < hotShare ? KEYS / 100 : KEYS);
      int key = writer.key(ByteBuffer.allocate(keyBytes).putInt(number).array(), keyBytes);
      if (seen.add(key)) {
        writer.preload(key, 300);
      }
      writer.append(0, i % 4 == 0 ? TraceOperation.PUT : TraceOperation.GET, key, i % 4 == 0 ? 300 : 0, 0);
    }
    writer.finish(1, Map.of(), Map.of());
    TraceFit fit = TraceFit.of(Trace.of(MemorySegment.ofArray(bytes.toByteArray())));
    return Question.of(1e9, 1e8, 1e10, fit.settings(), fit.notes()).workload();
  }
}
