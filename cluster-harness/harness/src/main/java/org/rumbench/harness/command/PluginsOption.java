package org.rumbench.harness.command;

import org.jspecify.annotations.Nullable;
import org.rumbench.harness.plan.engines.Plugins;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/// `--plugins`, for the commands that name an engine.
final class PluginsOption {
  @Option(names = "--plugins", paramLabel = "PATH",
      description = "Also load plugins from these jars or directories, separated by ':'.")
  private @Nullable String path;

  /// Loads the plugins that were given to a command, before it runs.
  static void load(CommandLine.ParseResult parsed) {
    parsed.asCommandLineList().stream().flatMap(command -> command.getMixins().values().stream()).forEach(mixin -> {
      if (mixin instanceof PluginsOption option && option.path != null) {
        Plugins.add(option.path);
      }
    });
  }

  /// As one types it; empty if it was not given.
  String typed() {
    return path == null ? "" : " --plugins " + MeasuringCommand.typed(path);
  }
}
