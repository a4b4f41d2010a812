package org.rumbench.microbench;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.StorageEngine;
import org.rumbench.engine.WriteBatch;
import org.rumbench.harness.plan.engines.Engines;

/// The plugin `watched`: `leveled`, which notes what a benchmark in this JVM does with it.
public final class WatchedDesign implements EngineFactory {
  static final AtomicInteger stores = new AtomicInteger();
  static final AtomicInteger writes = new AtomicInteger();
  static final AtomicInteger maxConcurrentWrites = new AtomicInteger();
  static final Set<Long> valueBytes = ConcurrentHashMap.newKeySet();
  private static final AtomicInteger concurrentWrites = new AtomicInteger();

  /// Resets the counts, and writes a jar that names this design.
  static String jar(Path directory) throws IOException {
    stores.set(0);
    writes.set(0);
    maxConcurrentWrites.set(0);
    valueBytes.clear();
    Path jar = directory.resolve("watched.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("META-INF/services/" + EngineFactory.class.getName()));
      out.write(WatchedDesign.class.getName().getBytes(StandardCharsets.UTF_8));
    }
    return jar.toString();
  }

  @Override
  public String name() {
    return "watched";
  }

  @Override
  public String summary() {
    return "leveled, watched";
  }

  @Override
  public Set<Capability> capabilities() {
    return Engines.named("leveled").capabilities();
  }

  @Override
  public List<OptionSpec> options() {
    return Engines.named("leveled").options();
  }

  @Override
  public OpenJob open(EngineContext context) {
    stores.incrementAndGet();
    OpenJob job = Engines.named("leveled").open(context);
    return (OpenJob) Proxy.newProxyInstance(OpenJob.class.getClassLoader(), new Class<?>[] {OpenJob.class},
        (_, method, arguments) ->
            method.getName().equals("engine") ? watch(job.engine()) : method.invoke(job, arguments));
  }

  private static Object watch(StorageEngine engine) {
    return Proxy.newProxyInstance(StorageEngine.class.getClassLoader(), new Class<?>[] {StorageEngine.class},
        (_, method, arguments) -> {
          if (!method.getName().equals("write")) {
            return method.invoke(engine, arguments);
          }
          writes.incrementAndGet();
          valueBytes.add(((WriteBatch) arguments[0]).valueBytes());
          maxConcurrentWrites.accumulateAndGet(concurrentWrites.incrementAndGet(), Math::max);
          try {
            return method.invoke(engine, arguments);
          } finally {
            concurrentWrites.decrementAndGet();
          }
        });
  }
}
