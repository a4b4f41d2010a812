package org.rumbench.harness.cell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.result.Cell;
import tools.jackson.databind.json.JsonMapper;

/// What the process that controls a run passes to the process that measures one cell.
///
/// @param design        engine design
/// @param sweep         swept keys with their texts at this point
/// @param repeat        from 1
/// @param role          what the cell is measured for
/// @param configuration every setting
/// @param phases        measured phases in order
/// @param script        the method
/// @param output        existing directory for histogram logs, the cell's record and its timeline
/// @param data          existing, empty directory for data files
/// @param notBeforeMillis the end of the [Cooldown], by the wall clock; no measured phase begins earlier
/// @param neighbours    where other cells run meanwhile
public record CellRequest(
    String design,
    SortedMap<String, String> sweep,
    int repeat,
    PlannedCell.Role role,
    SortedMap<String, String> configuration,
    List<PhasePlan> phases,
    CellScript script,
    String output,
    String data,
    long notBeforeMillis,
    Neighbours neighbours) {
  private static final JsonMapper MAPPER = JsonMapper.builder().build();

  public CellRequest(PlannedCell cell, String output, String data, long notBeforeMillis, Neighbours neighbours) {
    this(cell.design(), cell.sweep(), cell.repeat(), cell.role(), cell.configuration().texts(), cell.phases(),
        cell.script(), output, data, notBeforeMillis, neighbours);
  }

  /// Without neighbours.
  public CellRequest(PlannedCell cell, String output, String data, long notBeforeMillis) {
    this(cell, output, data, notBeforeMillis, Neighbours.NONE);
  }

  /// Without a cooldown.
  public CellRequest(PlannedCell cell, String output, String data) {
    this(cell, output, data, 0);
  }

  /// The id under which the cell's files and record are stored; cells that measure the floor have ids of their own.
  public String id() {
    String id = Cell.idOf(design, sweep, repeat);
    return role == PlannedCell.Role.MEASURE ? id : "floor-" + id;
  }

  /// Whether other cells change its times. Virtual time does not see them.
  public boolean isSideBySide() {
    return neighbours != Neighbours.NONE && !settings().target().hasVirtualTime();
  }

  /// The settings as a configuration.
  public Configuration settings() {
    return new Configuration(configuration);
  }

  /// The cell as it was planned.
  public PlannedCell cell() {
    return new PlannedCell(design, sweep, repeat, settings(), phases, role, script);
  }

  /// Writes it as JSON.
  public void write(Path file) throws IOException {
    Files.writeString(file, toLine());
  }

  String toLine() {
    return MAPPER.writeValueAsString(this);
  }

  static CellRequest ofLine(String json) {
    return MAPPER.readValue(json, CellRequest.class);
  }

  /// Reads what [#write] wrote.
  public static CellRequest read(Path file) throws IOException {
    return ofLine(Files.readString(file));
  }
}
