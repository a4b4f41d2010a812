package org.rumbench.report;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Table;
import org.rumbench.result.Cell;
import org.rumbench.result.StoredRun;
import org.rumbench.result.VariantCells;

/// The options of external engines that differ from those engines' own defaults, from the cells' stored settings.
final class DepartureSection {
  /// An option and its default.
  record Option(String name, String usual) {}

  private DepartureSection() {}

  /// Empty when no cell has stored any.
  static String html(StoredRun run) throws IOException {
    Map<String, Map<String, Map<Option, String>>> byDesignAndPoint = new TreeMap<>();
    for (Cell cell : VariantCells.defaults(run.record()).cells()) {
      Map<Option, String> departures = parse(run.settings(cell));
      if (!departures.isEmpty()) {
        byDesignAndPoint.computeIfAbsent(cell.design(), _ -> new TreeMap<>()).put(View.name(cell.sweep()), departures);
      }
    }
    Table table = new Table("Options that differ from the engine's defaults",
        Stream.concat(Stream.of("option", "default"), byDesignAndPoint.keySet().stream()).toList());
    List<Option> options = byDesignAndPoint.values().stream().flatMap(points -> points.values().stream())
        .flatMap(departures -> departures.keySet().stream()).distinct().sorted(Comparator.comparing(Option::name)).toList();
    for (Option option : options) {
      List<Table.Value> values = new ArrayList<>(List.of(Table.Value.of(option.usual())));
      byDesignAndPoint.values().forEach(points -> values.add(value(option, points)));
      // A nested option has its group below it, which keeps the column narrow.
      int dot = option.name().lastIndexOf('.');
      table.rowOf(new Table.Value(option.name().substring(dot + 1), option.name().substring(0, Math.max(0, dot)), ""), values);
    }
    return table.isEmpty()
        ? ""
        : Page.section("departures", "Options of external engines", false, Page.paragraph("note",
            "Names, values and defaults are the engine's own, as recorded during the run. The raw data have all "
                + "options of each cell.") + table.unfolded());
  }

  /// The value at most points, and below it the others with their points.
  private static Table.Value value(Option option, Map<String, Map<Option, String>> points) {
    Map<String, List<String>> pointsByValue = new TreeMap<>(points.keySet().stream()
        .collect(Collectors.groupingBy(point -> points.getOrDefault(point, Map.of()).getOrDefault(option, "default"))));
    String usual = pointsByValue.entrySet().stream().max(Comparator.comparingInt(each -> each.getValue().size()))
        .orElseThrow().getKey();
    pointsByValue.remove(usual);
    return new Table.Value(usual, pointsByValue.entrySet().stream()
        .map(each -> each.getKey() + " at " + String.join("; ", each.getValue())).collect(Collectors.joining(". ")), "");
  }

  /// The lines `# departure NAME VALUE DEFAULT`, whose parts are separated by tabs. Other lines are ignored.
  static Map<Option, String> parse(String settings) {
    Map<Option, String> departures = new LinkedHashMap<>();
    settings.lines().map(line -> line.split("\t", -1))
        .filter(parts -> parts.length == 4 && parts[0].equals("# departure"))
        .forEach(parts -> departures.put(new Option(parts[1], parts[3]), parts[2]));
    return departures;
  }
}
