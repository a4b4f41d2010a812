package org.rumbench.harness.cell;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.engine.Capability;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineEvent;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.StorageEngine;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteCompletion;
import org.rumbench.engine.WriteStatus;
import org.rumbench.engine.frame.EngineOpening;
import org.rumbench.engine.frame.ForwardingEngine;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;
import org.rumbench.runtime.Step;
import org.rumbench.runtime.system.Failures;
import org.rumbench.storage.DeviceException;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.StorageFile;
import org.rumbench.storage.StorageFullException;
import org.rumbench.storage.fault.KilledDiskException;

/// The plugin `faulty`: `leveled` with the one fault that its option `fault` names.
public final class FaultyFactory implements EngineFactory {
  public enum Fault {
    SAMPLER_THROWS,
    SAMPLER_THROWS_ILLEGAL_STATE,
    GET_THROWS,
    GET_HANGS,
    OWN_THREAD_THROWS,
    HALTS_THE_JVM,
    /// From the write `faultyWrite` on, every write fails, and the engine reports that it has stopped.
    STOPS,
    /// The same, and that write never returns.
    STOPS_AND_HANGS,
    /// The same without the report.
    STOPS_SILENTLY,
    /// No fault of a cell: it cannot be reopened without the empty directory that it created first.
    NEEDS_EMPTY_DIRECTORY,
    /// No fault of a cell: a callback of a killed node finds its disk gone.
    CALLBACK_AFTER_KILL,
    /// No fault of a cell: the first settling writes slowly for [#SLOW_SECONDS].
    SETTLES_SLOWLY,
    /// The first opening beside a `data.dir` finds the disk full.
    DISK_IS_FULL_ONCE,
    /// No fault of a cell: after the first opening beside a `data.dir`, each write takes 25 ms.
    CRAWLS_ONCE
  }

  static final long SLOW_SECONDS = 5;

  private static final int FAULTY_GET = 20;

  /// Writes a jar that makes it a plugin.
  public static Path writeJar(Path directory) throws IOException {
    Path jar = directory.resolve("faulty.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("META-INF/services/" + EngineFactory.class.getName()));
      out.write(FaultyFactory.class.getName().getBytes(StandardCharsets.UTF_8));
    }
    return jar;
  }

  @Override
  public String name() {
    return "faulty";
  }

  @Override
  public String summary() {
    return "leveled with a fault";
  }

  @Override
  public Set<Capability> capabilities() {
    return Engines.named("leveled").capabilities();
  }

  @Override
  public List<OptionSpec> options() {
    List<OptionSpec> options = new ArrayList<>(Engines.named("leveled").options());
    options.add(new OptionSpec("fault", OptionSpec.Kind.TEXT, Fault.GET_THROWS.name(), "what goes wrong"));
    options.add(new OptionSpec("faultyWrite", OptionSpec.Kind.LONG, "220", "the first write that fails"));
    return options;
  }

  @Override
  public OpenJob open(EngineContext context) {
    if (context.options().text("fault").equals(Fault.NEEDS_EMPTY_DIRECTORY.name())) {
      File scratch = new File(Objects.requireNonNull(context.storage().directory()), "scratch/empty");
      if (!(context.storage().list().isEmpty() ? scratch.mkdirs() : scratch.isDirectory())) {
        throw new DeviceException(scratch + " is missing", null);
      }
    }
    if (context.options().text("fault").equals(Fault.DISK_IS_FULL_ONCE.name()) && isFirstOpening(context)) {
      throw new StorageFullException("write of 000001.log failed: No space left on device", null);
    }
    OpenJob opening = Engines.named("leveled").open(context);
    return new EngineOpening(opening, () -> new FaultyEngine(opening.engine(), context));
  }

  /// Leaves a mark in the parent of `data.dir`, which outlives the cell and its process.
  private static boolean isFirstOpening(EngineContext context) {
    return Path.of(Objects.requireNonNull(context.storage().directory()), "../../../../opened").normalize().toFile()
        .mkdir();
  }

  private static final class FaultyEngine extends ForwardingEngine {
    private final EngineContext context;
    private final Fault fault;
    private final boolean crawls;
    private final AtomicLong calls = new AtomicLong();

    FaultyEngine(StorageEngine inner, EngineContext context) {
      super(inner);
      this.context = context;
      this.fault = Fault.valueOf(context.options().text("fault"));
      this.crawls = fault == Fault.CRAWLS_ONCE && isFirstOpening(context);
    }

    @Override
    public EngineMetrics metrics() {
      if (Thread.currentThread().getName().equals("sampler")) {
        if (fault == Fault.SAMPLER_THROWS && calls.incrementAndGet() == 2) {
          throw new ConcurrentModificationException();
        }
        if (fault == Fault.SAMPLER_THROWS_ILLEGAL_STATE) {
          throw new IllegalStateException("not on this thread");
        }
      }
      return inner.metrics();
    }

    @Override
    public void get(DirectBuffer key, int offset, int length, IoPurpose purpose, long nowMillis, ReadResult result) {
      if (fault == Fault.GET_THROWS && calls.incrementAndGet() == FAULTY_GET) {
        throw new OutOfMemoryError("Cannot reserve direct buffer memory\nsecond line");
      }
      if (fault == Fault.GET_HANGS && calls.incrementAndGet() == FAULTY_GET) {
        new CompletableFuture<Void>().join();
      }
      if (fault == Fault.OWN_THREAD_THROWS && calls.incrementAndGet() == FAULTY_GET) {
        Thread.ofPlatform().name("compactor").start(() -> {
          throw new ArithmeticException("planted");
        });
      }
      if (fault == Fault.HALTS_THE_JVM) {
        Runtime.getRuntime().halt(1);
      }
      if (fault == Fault.CALLBACK_AFTER_KILL && calls.incrementAndGet() == FAULTY_GET) {
        Failures.report(new IllegalStateException("cannot store a hint", new KilledDiskException()));
      }
      inner.get(key, offset, length, purpose, nowMillis, result);
    }

    @Override
    public WriteStatus write(WriteBatch batch, Durability durability, WriteCompletion completion) {
      if (crawls) {
        new CompletableFuture<Boolean>().completeOnTimeout(true, 25, TimeUnit.MILLISECONDS).join();
      }
      long faultyWrite = context.options().longOf("faultyWrite");
      if (!fault.name().startsWith("STOPS") || calls.incrementAndGet() < faultyWrite) {
        return inner.write(batch, durability, completion);
      }
      boolean isFirst = calls.get() == faultyWrite;
      if (isFirst && fault != Fault.STOPS_SILENTLY) {
        context.listener().onEvent(new EngineEvent.Failed(context.environment().clock().nanos(), "first failure"));
      }
      if (fault == Fault.STOPS_AND_HANGS) {
        new CompletableFuture<Void>().join();
      }
      throw new DeviceException(isFirst ? "first failure" : "later failure", null);
    }

    @Override
    public JobHandle settle() {
      boolean isSlow = fault == Fault.SETTLES_SLOWLY && calls.incrementAndGet() == 1;
      return isSlow
          ? context.environment().scheduler().submit(new SlowWrites(context), Priority.BACKGROUND)
          : inner.settle();
    }
  }

  private static final class SlowWrites implements Job {
    private static final long PAUSE_NANOS = 50_000_000;

    private final EngineContext context;
    private final StorageFile file;
    private long writesLeft = SLOW_SECONDS * 1_000_000_000 / PAUSE_NANOS;

    SlowWrites(EngineContext context) {
      this.context = context;
      this.file = context.storage().create("slow", IoPurpose.FLUSH);
    }

    @Override
    public String name() {
      return "slow writes";
    }

    @Override
    public Step step(long budgetBytes) {
      file.append(new UnsafeBuffer(new byte[100]), 0, 100);
      if (--writesLeft > 0) {
        return Step.notBefore(context.environment().clock().nanos() + PAUSE_NANOS);
      }
      file.release();
      return Step.DONE;
    }
  }
}
