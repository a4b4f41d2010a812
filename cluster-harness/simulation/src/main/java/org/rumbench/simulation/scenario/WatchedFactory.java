package org.rumbench.simulation.scenario;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.StorageEngine;
import org.rumbench.runtime.Step;

/// A design whose engines are watched. `onOpened` is given each once it is open.
record WatchedFactory(
    EngineFactory design, EngineFaults faults, WatchedEngine.Listener listener, Consumer<WatchedEngine> onOpened)
    implements EngineFactory {
  @Override
  public String name() {
    return design.name();
  }

  @Override
  public String summary() {
    return design.summary();
  }

  @Override
  public Set<Capability> capabilities() {
    return design.capabilities();
  }

  @Override
  public List<OptionSpec> options() {
    return design.options();
  }

  @Override
  public Map<String, String> miniature() {
    return design.miniature();
  }

  @Override
  public boolean isTestEngine() {
    return design.isTestEngine();
  }

  @Override
  public OpenJob open(EngineContext context) {
    faults.setOpen(false);
    OpenJob opening = design.open(new EngineContext(context.environment(), faults.wrap(context.storage()), context.options(),
        context.listener(), faults.wrap(context.corruptBlocks())));
    return new OpenJob() {
      @Override
      public String name() {
        return opening.name();
      }

      @Override
      public Step step(long budgetBytes) {
        return opening.step(budgetBytes);
      }

      @Override
      public StorageEngine engine() {
        WatchedEngine watched = new WatchedEngine(opening.engine(), context.environment(), faults, listener);
        faults.setOpen(true);
        onOpened.accept(watched);
        return watched;
      }
    };
  }
}
