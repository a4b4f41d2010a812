package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.StorageEngine;

/// A design from before [StorageEngine#supportsDiscard]: it claims every capability and overrides no default method.
record OldPlugin(EngineFactory design) implements EngineFactory {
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
    return EnumSet.allOf(Capability.class);
  }

  @Override
  public List<OptionSpec> options() {
    return design.options();
  }

  @Override
  public OpenJob open(EngineContext context) {
    OpenJob opening = design.open(context);
    return proxy(OpenJob.class, (_, method, arguments) ->
        method.getName().equals("engine") ? withoutDefaults(opening.engine()) : method.invoke(opening, arguments));
  }

  private static StorageEngine withoutDefaults(StorageEngine engine) {
    return proxy(StorageEngine.class, (self, method, arguments) -> {
      assertThat(method.getName()).as("it would drop streamed records").isNotEqualTo("setPurgeVersion");
      return method.isDefault()
          ? InvocationHandler.invokeDefault(self, method, arguments)
          : method.invoke(engine, arguments);
    });
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
