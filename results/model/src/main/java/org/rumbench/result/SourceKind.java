package org.rumbench.result;

/// How the value of an [Expectation] was obtained.
public enum SourceKind {
  /// The source's authors measured and published it.
  MEASURED,
  /// It follows from a formula.
  FORMULA,
  /// The experiment's author ran another program.
  TOOL,
  /// It only confirms that the experiment has the conditions of its source.
  SETUP
}
