package org.rumbench.harness.plan.engines;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.result.RunRecord;

/// The plugin jars that an archive carries. They are code, so only the user's request loads them.
public final class PackedPlugins {
  private static final String DIRECTORY = "plugins";

  private PackedPlugins() {}

  /// The jars that a run used, by their names in its archive. Each must be loaded now, with the recorded digest.
  public static Map<String, Path> toPack(RunRecord run) {
    Plugins.addFolder(Home.present().plugins());
    Map<String, Path> jars = new TreeMap<>();
    for (String recorded : recorded(run)) {
      Path jar = Plugins.jars().stream().filter(each -> Plugins.identity(each).equals(recorded)).findFirst()
          .orElseThrow(() -> new UserException(
              "--with-plugins: the run used " + recorded + ", which is not loaded; name that jar with --plugins"));
      Path other = jars.put(DIRECTORY + "/" + jar.getFileName(), jar);
      UserException.require(other == null || other.equals(jar),
          "--with-plugins: the run used two jars named " + jar.getFileName() + "; pack it without them");
    }
    return jars;
  }

  /// Loads the jars that a run used from its unpacked archive, unless the same are loaded already.
  public static void load(Path directory, RunRecord run) {
    Plugins.addFolder(Home.present().plugins());
    List<String> loaded = Plugins.used();
    List<Path> packed = Plugins.jarsIn(directory.resolve(DIRECTORY));
    Plugins.addAll(recorded(run).stream().filter(recorded -> !loaded.contains(recorded))
        .map(recorded -> packed.stream().filter(jar -> Plugins.identity(jar).equals(recorded)).findFirst()
            .map(jar -> jar.toAbsolutePath().normalize())
            .orElseThrow(() -> new UserException(
                "--with-plugins: the run does not carry " + recorded + "; name that jar with --plugins")))
        .toList());
  }

  private static List<String> recorded(RunRecord run) {
    String files = run.provenance().configuration().get(Plugins.FILES);
    UserException.require(files != null, "--with-plugins: the run used no plugins; leave the option out");
    return List.of(String.valueOf(files).split("(?<=sha256:[0-9a-f]{64}), ", -1));
  }
}
