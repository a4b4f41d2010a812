package org.rumbench.reference.library;

import java.util.List;
import java.util.Set;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.OptionSpec.Kind;
import org.rumbench.reference.OutsideOpenJob;
import org.rumbench.reference.ReplicaFactory;
import org.rumbench.reference.system.UserFile;

/// The design `native`. Its library is loaded only when a store opens, never for a plan.
public final class NativeFactory implements EngineFactory {
  private static final String LIBRARY = "library";

  /// For the service loader.
  public NativeFactory() {}

  @Override
  public String name() {
    return "native";
  }

  @Override
  public String summary() {
    return "external engine: your own, as a shared library with Rumbench's C interface";
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.ORDERED_SCAN, Capability.EXPIRY, Capability.ATOMIC_VISIBILITY);
  }

  @Override
  public List<OptionSpec> options() {
    return List.of(
        new OptionSpec(LIBRARY, Kind.TEXT, UserFile.NONE, "the shared library that implements rumbench_engine.h"),
        new OptionSpec("options", Kind.TEXT, "-", "text that is passed to rumbench_open; '-': the empty string"));
  }

  @Override
  public boolean isOutside() {
    return true;
  }

  @Override
  public EngineFactory forReplica() {
    return new ReplicaFactory(this);
  }

  @Override
  public void checkOptions(EngineOptions options) {
    var _ = library(options).checked();
  }

  private static UserFile library(EngineOptions options) {
    UserFile library = new UserFile(LIBRARY, options.text(LIBRARY));
    if (!library.isSet()) {
      throw new IllegalArgumentException(LIBRARY + " is not set; name a shared library, such as that of engines/example-native");
    }
    return library;
  }

  @Override
  public OpenJob open(EngineContext context) {
    UserFile library = library(context.options());
    String text = context.options().text("options");
    return new OutsideOpenJob(context, name(), capabilities(),
        files -> new NativeStore(new NativeLibrary(library), files, text.equals("-") ? "" : text));
  }
}
