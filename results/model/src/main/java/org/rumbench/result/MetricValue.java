package org.rumbench.result;

/// The value of a study's metric in one cell.
///
/// @param metric its definition, stored so that a build without the study can show and compare it.
/// @param value the value, in the metric's unit.
public record MetricValue(MetricSpec metric, double value) {}
