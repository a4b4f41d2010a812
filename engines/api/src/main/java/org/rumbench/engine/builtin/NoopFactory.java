package org.rumbench.engine.builtin;

import java.util.List;
import java.util.Set;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.frame.EngineOpening;

/// The test engine `noop`: keeps nothing and answers every read with a filler value.
public final class NoopFactory implements EngineFactory {
  @Override
  public String name() {
    return "noop";
  }

  @Override
  public String summary() {
    return "stores nothing and returns a filler value for every read";
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.VERSIONED, Capability.EXPIRY);
  }

  @Override
  public List<OptionSpec> options() {
    return List.of(
        new OptionSpec("valueBytes", OptionSpec.Kind.LONG, "1000", "size of the filler value"));
  }

  @Override
  public boolean isTestEngine() {
    return true;
  }

  @Override
  public OpenJob open(EngineContext context) {
    return new EngineOpening(new NothingToDo("open " + name()), () -> new NoopEngine(context));
  }
}
