package org.rumbench.engine;

import java.util.List;
import java.util.Map;

/// One option of a design, as `--set engine.<design>.<name>=value` takes it.
///
/// @param name         in camelCase with the unit last, such as `memtableBytes`
/// @param kind         how its text is read
/// @param defaultValue the text used when it is not set
/// @param description  what it does, its range, and its effect on read, write and space amplification
/// @param scaling      whether its default follows a memory budget
public record OptionSpec(String name, Kind kind, String defaultValue, String description, Scaling scaling) {
  /// The budget at which sizes are the defaults: an LSM tree's memtable is then an eighth of it.
  private static final long REFERENCE_BYTES = 16L << 20;
  /// Sizes stop growing at this budget, with memtables of 64 MiB.
  private static final long MAX_SCALED_BYTES = 512L << 20;

  /// What a memory budget does to an option's default.
  public enum Scaling {
    /// Nothing, but a plan points out such a size, because those of its rivals scale.
    UNDECLARED,
    /// Nothing.
    FIXED,
    /// It is a size in bytes, proportional to the budget.
    WITH_BUDGET
  }

  /// Refuses to scale anything but a whole number.
  public OptionSpec {
    if (scaling == Scaling.WITH_BUDGET && kind != Kind.LONG) {
      throw new IllegalArgumentException(name + " cannot scale with the budget: its kind must be LONG");
    }
  }

  /// An option that does not declare whether it scales.
  public OptionSpec(String name, Kind kind, String defaultValue, String description) {
    this(name, kind, defaultValue, description, Scaling.UNDECLARED);
  }

  /// This size, with a default that holds for a budget of 16 MiB and scales with any other.
  public OptionSpec scaledWithBudget() {
    return new OptionSpec(name, kind, defaultValue, description, Scaling.WITH_BUDGET);
  }

  /// This size, with the same default under every budget.
  public OptionSpec fixed() {
    return new OptionSpec(name, kind, defaultValue, description, Scaling.FIXED);
  }

  /// The default of a size in proportion to a budget, in whole KiB.
  public String scaledDefault(long budgetBytes) {
    double factor = Math.min(budgetBytes, MAX_SCALED_BYTES) / (double) REFERENCE_BYTES;
    return (long) Math.ceil(EngineOptions.of(List.of(this), Map.of()).longOf(name) * factor / 1024) + "k";
  }

  /// How an option's text is read.
  public enum Kind {
    /// A whole number; suffixes k, m, g mean KiB, MiB, GiB.
    LONG,
    /// A decimal number.
    DOUBLE,
    /// `true` or `false`.
    BOOLEAN,
    /// Any text.
    TEXT
  }
}
