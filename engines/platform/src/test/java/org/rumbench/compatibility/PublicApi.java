package org.rumbench.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/// A stored list of promised signatures, `src/test/resources/api/NAME.txt` in the module under test: each type's name,
/// followed by its indented [Signatures].
public final class PublicApi {
  private PublicApi() {}

  /// Fails if the current classes break the list.
  ///
  /// With `-Dapi.write=true`, a list that holds is then extended to every public type whose path below `org/rumbench/`
  /// matches the regular expression `types`, and to their nested types.
  public static void check(String name, String types) throws IOException {
    Path file = Path.of("src/test/resources/api", name + ".txt");
    boolean isWriting = Boolean.getBoolean("api.write");
    if (!isWriting || Files.exists(file)) {
      assertThat(breaks(Files.readString(file))).as("changes that break %s; see docs/internals/compatibility.md", file).isEmpty();
    }
    if (isWriting) {
      Files.write(file, list(types));
    }
  }

  static List<String> breaks(String list) {
    List<String> breaks = new ArrayList<>();
    for (String block : list.strip().split("\\R(?=\\S)", -1)) {
      List<String> lines = block.lines().map(String::strip).toList();
      String name = lines.getFirst();
      try {
        Class<?> type = Class.forName(name, false, PublicApi.class.getClassLoader());
        Signatures.breaks(lines.subList(1, lines.size()), type).forEach(change -> breaks.add(name + ": " + change));
      } catch (ClassNotFoundException e) {
        breaks.add(name + ": removed or moved");
      }
    }
    return breaks;
  }

  private static List<String> list(String types) {
    Pattern wanted = Pattern.compile(".*/org/rumbench/(?!.*Test[$.])(" + types + ")(\\$.*)?\\.class");
    List<Class<?>> found = new ClassFileImporter().withImportOption(location -> location.matches(wanted))
        .importPackages("org.rumbench").stream().<Class<?>>map(JavaClass::reflect).filter(PublicApi::isReachable)
        .sorted(Comparator.comparing(Class::getName)).toList();
    List<String> lines = new ArrayList<>();
    for (Class<?> type : found) {
      lines.add(type.getName());
      Signatures.of(type, found::contains).forEach(line -> lines.add("  " + line));
    }
    return lines;
  }

  private static boolean isReachable(Class<?> type) {
    Class<?> outer = type.getEnclosingClass();
    return Signatures.isVisible(type.getModifiers()) && (outer == null || isReachable(outer));
  }
}
