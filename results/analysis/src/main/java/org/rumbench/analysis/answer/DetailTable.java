package org.rumbench.analysis.answer;

import java.util.List;

/// One table of a run's details: a column per metric, and a row per design and point, without verdicts.
///
/// @param isMinor  whether a report folds it
/// @param warnings a line for each kind of warning on its values, with the cells that have it
public record DetailTable(String title, boolean isMinor, ValueTable table, List<String> warnings) {}
