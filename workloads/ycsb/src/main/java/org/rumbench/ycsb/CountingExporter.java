package org.rumbench.ycsb;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import site.ycsb.measurements.exporter.MeasurementsExporter;

/// Passes the client's results unchanged to the user's exporter, and notes how the requests ended. The client counts
/// them anyway, for every binding, and exports them after its clock has stopped. Only its main thread uses this class.
public final class CountingExporter implements MeasurementsExporter {
  private static final String RETURNED = "Return=";
  private static final String RUN_TIME = "RunTime(ms)";

  /// Static, because the client constructs its exporter by name.
  private static @Nullable Wiring wiring;

  private record Wiring(String exporterClass, Consumer<Outcomes> onExported) {}

  private final Wiring wired = Objects.requireNonNull(wiring);
  private final Outcomes outcomes = new Outcomes();
  private final MeasurementsExporter exporter;

  /// For YCSB.
  public CountingExporter(OutputStream out) throws ReflectiveOperationException {
    exporter = Class.forName(wired.exporterClass()).asSubclass(MeasurementsExporter.class)
        .getConstructor(OutputStream.class).newInstance(out);
  }

  /// Names the user's exporter, and what follows once that has written and closed its output.
  static void wire(String exporterClass, Consumer<Outcomes> onExported) {
    wiring = new Wiring(exporterClass, onExported);
  }

  @Override
  public void write(String metric, String measurement, int value) throws IOException {
    exporter.write(metric, measurement, value);
    if (measurement.startsWith(RETURNED)) {
      outcomes.add(metric, measurement.substring(RETURNED.length()), value);
    }
  }

  @Override
  public void write(String metric, String measurement, long value) throws IOException {
    exporter.write(metric, measurement, value);
    if (measurement.equals(RUN_TIME)) {
      outcomes.ranFor(value);
    }
  }

  @Override
  public void write(String metric, String measurement, double value) throws IOException {
    exporter.write(metric, measurement, value);
  }

  @Override
  public void close() throws IOException {
    exporter.close();
    wired.onExported().accept(outcomes);
  }
}
