package org.rumbench.result;

import java.util.Map;

/// The setting `engine.NAME.design`, which runs a design, the base, under another name.
public final class BaseDesign {
  public static final String OPTION = "design";

  private BaseDesign() {}

  public static String key(String name) {
    return "engine." + name + "." + OPTION;
  }

  /// The base of a named design, and any other design itself.
  public static String of(String design, Map<String, String> settings) {
    return settings.getOrDefault(key(design), design);
  }
}
