package org.example;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;
import org.rumbench.lsm.LeveledFactory;
import org.rumbench.storage.Storage;
import org.rumbench.testkit.store.system.Backend;

/// `leveled` as a plugin. With `bypass`, it keeps its files in a storage of its own at that path from its directory.
public final class OwnStorageFactory implements EngineFactory {
  private final EngineFactory leveled = new LeveledFactory();

  @Override
  public String name() {
    return "own-storage";
  }

  @Override
  public String summary() {
    return leveled.summary();
  }

  @Override
  public Set<Capability> capabilities() {
    return leveled.capabilities();
  }

  @Override
  public List<OptionSpec> options() {
    return Stream.concat(leveled.options().stream(),
        Stream.of(new OptionSpec("bypass", OptionSpec.Kind.TEXT, "-", "a directory"))).toList();
  }

  @Override
  public OpenJob open(EngineContext context) {
    String bypass = context.options().text("bypass");
    if (bypass.equals("-")) {
      return leveled.open(context);
    }
    Path directory = Path.of(Objects.requireNonNull(context.storage().directory())).resolve(bypass);
    Storage own = Backend.CHANNEL.open(directory, context.environment());
    return leveled.open(new EngineContext(context.environment(), own, context.options(), context.listener()));
  }
}
