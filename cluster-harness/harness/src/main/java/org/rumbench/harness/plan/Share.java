package org.rumbench.harness.plan;

import org.rumbench.harness.UserException;
import org.rumbench.result.SharedSettings;

/// Which part of a load a driver does: one of several that are equal, or all of it.
///
/// @param driver  number of the driver, from 1
/// @param drivers how many share the load
public record Share(int driver, int drivers) {
  /// The setting that says it.
  public static final String KEY = SharedSettings.SHARE;

  /// The setting with the patience of drivers that wait for each other.
  public static final String WAIT = "drivers.waitSeconds";

  /// The text of a driver that does everything.
  public static final String ALL = "1/1";

  private static final int MOST_DRIVERS = 1_000;

  /// The share that settings give.
  public static Share of(Configuration settings) {
    return parse(settings.text(KEY));
  }

  /// Reads a text such as `2/4`: the second of four.
  public static Share parse(String text) {
    String[] parts = text.split("/", -1);
    if (text.matches("[0-9]{1,4}/[0-9]{1,4}")) {
      Share share = new Share(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
      if (share.driver >= 1 && share.driver <= share.drivers && share.drivers <= MOST_DRIVERS) {
        return share;
      }
    }
    throw new UserException("'" + text + "' is not a valid shard; write 2/4 for the second of four drivers, at most "
        + MOST_DRIVERS);
  }

  /// Whether there are other drivers.
  public boolean isPart() {
    return drivers > 1;
  }

  /// Whether it is the driver that makes, counts and removes what all of them need once.
  public boolean isFirst() {
    return driver == 1;
  }

  /// Refuses a share of what only one process can drive, and of phases whose rates differ from driver to driver.
  public static void check(Configuration settings) {
    if (!of(settings).isPart()) {
      return;
    }
    if (!settings.target().isExternal()) {
      throw new UserException("the load of target=" + settings.text(KeyNames.TARGET)
          + " cannot be shared: its nodes live in the process of the driver; "
          + "set target=cassandra and cassandra.contactPoints");
    }
    settings.texts().forEach((key, text) -> {
      if (key.endsWith(".rateOf") && text.equals(PhasePlan.REFERENCE)) {
        throw new UserException(key + " is " + text + ", which several drivers cannot share; set the rate of that phase");
      }
    });
  }

  @Override
  public String toString() {
    return driver + "/" + drivers;
  }
}
