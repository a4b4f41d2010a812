package org.rumbench.ycsb;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.rumbench.runtime.system.OrderlyExit;
import org.rumbench.storage.system.TemporaryDirectory;
import org.rumbench.harness.targets.BudgetLimits;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.store.Store;
import org.rumbench.store.Stores;
import org.rumbench.workload.WorkloadSpec;
import site.ycsb.Client;

/// One run of the stock client, which ends the process. The client's clock runs while its threads open and close their
/// bindings, so the store is opened before the client starts, and settled and closed after it has exported its results.
/// All messages go to standard error.
final class ClientRun {
  private static final int FAILED = 1;

  private final ClientPlan plan;
  private final Properties properties;
  private final List<Path> temporaryFiles = new ArrayList<>();
  /// Null with another binding, and once it is closed. The lock of this object keeps the shutdown hook waiting.
  private @Nullable OpenStore open;
  /// Null unless the store is in this JVM.
  private @Nullable StoreCost costAtStart;

  ClientRun(ClientPlan plan) {
    this.plan = plan;
    this.properties = plan.properties();
  }

  /// Never returns normally.
  void start() throws IOException {
    Path file = writeProperties();
    long startNanos = System.nanoTime();
    OpenStore opened = ClientArguments.usesOurBinding(properties) ? SharedStore.join(properties, plan.demands()) : null;
    synchronized (this) {
      open = opened;
      OrderlyExit.addHook(Thread.ofPlatform().unstarted(this::onExit));
      if (opened != null) {
        prepare(opened);
        say(opened.conditions());
        sayDuration("opening", startNanos);
      }
    }
    plan.notice().ifPresent(text -> say("notice: " + text));
    Client.main(new String[] {"-P", file.toString()});
  }

  /// A file, because the client prints its arguments, and properties may be credentials.
  private Path writeProperties() throws IOException {
    Properties passed = new Properties();
    passed.putAll(properties);
    passed.setProperty(ClientPlan.EXPORTER, CountingExporter.class.getName());
    CountingExporter.wire(properties.getProperty(ClientPlan.EXPORTER), outcomes -> System.exit(end(outcomes)));
    WorkloadSpec workload = plan.workload();
    Optional<List<String>> histogram = workload == null ? Optional.empty() : StockWorkload.histogram(workload.shape());
    if (histogram.isPresent()) {
      passed.setProperty(StockWorkload.HISTOGRAM, Files.write(temporaryFile(".txt"), histogram.get()).toString());
    }
    Path file = temporaryFile(".properties");
    try (OutputStream out = Files.newOutputStream(file)) {
      passed.store(out, null);
    }
    return file;
  }

  private Path temporaryFile(String suffix) throws IOException {
    Path file = TemporaryDirectory.present().newFile("rumbench-", suffix);
    file.toFile().deleteOnExit();
    temporaryFiles.add(file);
    return file;
  }

  private void prepare(OpenStore opened) {
    OpenStore.Local local = opened.local();
    if (local == null) {
      return;
    }
    if (plan.isLoading()) {
      LastLoad.write(local.directory(), properties, plan.demands().recordBytes());
    }
    if (plan.demands().mayWrite()) {
      // The backlog of an interrupted run is no cost of this one.
      opened.store().settle();
    }
    costAtStart = StoreCost.of(opened.store());
  }

  /// Says what the run cost and what failed in it, and returns the exit status.
  private synchronized int end(Outcomes outcomes) {
    OpenStore.Local local = open == null ? null : open.local();
    boolean isValid = outcomes.isValid(plan);
    if (local != null && plan.isLoading() && outcomes.succeeded() < plan.operations()) {
      LastLoad.writePartial(local.directory(), properties, outcomes.succeeded());
    }
    try {
      if (isValid && open != null && local != null && costAtStart != null) {
        // Before settling, which empties the memtables.
        sayIfOverBudget(open.store(), local.setup());
        StoreCost cost = settled(open.store()).since(costAtStart);
        close();
        say(cost.text(local, outcomes.gets(!Boolean.parseBoolean(properties.getProperty("writeallfields")))));
      } else {
        close();
      }
    } catch (RuntimeException e) {
      say("settling or closing the store failed: " + e.getMessage());
      isValid = false;
    }
    String remedy = local == null ? LastLoad.UNKNOWN : LastLoad.remedy(local.directory(), properties);
    outcomes.problem(plan, remedy).ifPresent(ClientRun::say);
    return isValid ? 0 : FAILED;
  }

  private static void sayIfOverBudget(Store store, StoreSetup setup) {
    String subject = setup.settings().target().isBare() ? "the engine " : "the fullest node's engine ";
    BudgetLimits.excess(setup, Stores.memoryBytesOfFullestEngine(store), StoreProperties.PREFIX)
        .ifPresent(excess -> say("notice: " + subject + excess));
  }

  private StoreCost settled(Store store) {
    if (plan.demands().mayWrite()) {
      long startNanos = System.nanoTime();
      store.settle();
      sayDuration("settling", startNanos);
    }
    return StoreCost.of(store);
  }

  private synchronized void close() {
    if (open != null) {
      open = null;
      long startNanos = System.nanoTime();
      SharedStore.closeForExit();
      sayDuration("closing", startNanos);
    }
  }

  /// The shutdown hook. After a signal the client's threads still run, and the exit status stays the signal's.
  private void onExit() {
    try {
      close();
    } catch (RuntimeException e) {
      say("closing the store failed: " + e.getMessage());
      haltAsFailed();
    }
    if (Thread.getAllStackTraces().values().stream().anyMatch(ClientRun::isExitOfClient)) {
      say("the client stopped without a result; its error is above");
      haltAsFailed();
    }
  }

  /// The client calls `System.exit(0)` on its own errors, and a hook can tell that from a signal only by the stack.
  private static boolean isExitOfClient(StackTraceElement[] stack) {
    for (int i = 0; i + 1 < stack.length; i++) {
      if (stack[i].getClassName().equals(System.class.getName()) && stack[i].getMethodName().equals("exit")) {
        return stack[i + 1].getClassName().startsWith(Client.class.getPackageName());
      }
    }
    return false;
  }

  private void haltAsFailed() {
    temporaryFiles.forEach(file -> file.toFile().delete());
    Runtime.getRuntime().halt(FAILED);
  }

  private static void sayDuration(String step, long startNanos) {
    say(step + " the store took " + (System.nanoTime() - startNanos) / 1_000_000 + " ms, outside YCSB's RunTime");
  }

  private static void say(String line) {
    System.err.println("rumbench: " + line);
  }
}
