package org.rumbench.cassandra;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Redaction;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Share;
import org.rumbench.result.SharedSettings;

/// Where the drivers that share a load meet: a table in the keyspace of their cell. Each writes there that it has come to
/// a place, such as the begin of a phase, and waits until all have. So no clocks have to agree. One owner.
///
/// The first driver makes keyspace and tables, like one that is alone, and drops them when the others have left. It is not
/// whoever comes first: Cassandra does not order changes of its schema, and two that make one table at once damage it.
final class DriverMeeting {
  private static final String TABLE = "drivers";
  private static final int ENTRANCE = 0;
  private static final int EXIT = -1;

  /// Drivers begin a phase within about this time.
  private static final long LOOK_MILLIS = 50;

  /// What the first driver grants the others to leave before it drops the keyspace.
  private static final long LEAVE_SECONDS = 60;
  private static final long BUSY_SECONDS = 60;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final ConsistencyLevel LEVEL = DefaultConsistencyLevel.LOCAL_QUORUM;

  private final CqlSession session;
  private final Share share;
  private final String keyspace;
  private final long patienceSeconds;
  private final Map<String, String> settings;
  private final String process = UUID.randomUUID().toString();
  private String name = "";
  private int place = ENTRANCE;
  private BooleanSupplier isStopped = () -> false;

  /// Has not met anybody yet.
  DriverMeeting(CqlSession session, Strategy strategy, Configuration settings) {
    this.session = session;
    this.share = Share.of(settings);
    this.keyspace = CassandraSettings.keyspace(settings);
    this.patienceSeconds = settings.longOf(Share.WAIT);
    this.settings = new TreeMap<>(SharedSettings.of(settings.texts()));
    this.settings.replaceAll(Redaction::setting);
    this.settings.put("design", strategy.name());
  }

  /// Whether this driver makes and drops what all share, and counts it; true of one that is alone.
  boolean isFirst() {
    return share.isFirst();
  }

  /// The name that the drivers have in common in this cell, as long as they are together; empty for one that is alone.
  String name() {
    return name;
  }

  /// The first driver lets the others in; everything that they need is there.
  void open() {
    if (share.isPart()) {
      session.execute(SimpleStatement.newInstance("CREATE TABLE " + keyspace + "." + TABLE
          + " (place int, driver int, process text, settings map<text, text>, PRIMARY KEY (place, driver))")
          .setTimeout(Duration.ofSeconds(60)));
      come();
      name = process;
    }
  }

  /// Another driver waits until the first lets it in, and gives up when `stopped`. Refuses one that has other settings,
  /// or a number that is taken.
  void join(BooleanSupplier stopped) {
    long deadline = deadline(patienceSeconds);
    Row first = first();
    while (first == null) {
      if (stopped.getAsBoolean()) {
        throw new UserException("stopped before driver 1/" + share.drivers() + " joined");
      }
      if (System.nanoTime() > deadline) {
        throw new UserException("driver 1/" + share.drivers() + " has not created keyspace " + keyspace + " within "
            + patienceSeconds + " s; start it on its host, or raise " + Share.WAIT);
      }
      sleep();
      first = first();
    }
    Map<String, String> others = first.getMap("settings", String.class, String.class);
    SharedSettings.difference(others == null ? Map.of() : others, settings).ifPresent(difference -> {
      throw new UserException("driver 1/" + share.drivers() + " and driver " + share + " have different settings: "
          + difference + "; start all drivers with the same settings");
    });
    come();
    name = String.valueOf(first.getString("process"));
  }

  /// What the first driver wrote at the entrance; null as long as it has not, or if this is still the meeting of an
  /// earlier cell, which this driver has left.
  private @Nullable Row first() {
    try {
      Row row = execute("SELECT process, settings FROM %s WHERE place = ? AND driver = 1", ENTRANCE).one();
      return row == null || at(EXIT).contains(share.driver()) ? null : row;
    } catch (InvalidQueryException e) {
      return null; // There is no such table yet.
    }
  }

  /// Writes that this driver is at the present place. At the entrance its number must be free.
  private void come() {
    Row row = execute("INSERT INTO %s (place, driver, process, settings) VALUES (?, ?, ?, ?) IF NOT EXISTS", place,
        share.driver(), process, place == ENTRANCE ? settings : Map.of()).one();
    boolean isTaken = row != null && !row.getBoolean("[applied]") && !process.equals(row.getString("process"));
    if (isTaken) {
      throw new UserException("driver " + share + " has already joined; give each driver a different --shard, or, if "
          + "it was killed, drop keyspace " + keyspace);
    }
  }

  /// Waits until all drivers have come to the next place, which `what` names for people, or until `stopped`.
  void meet(String what, BooleanSupplier stopped) {
    isStopped = stopped;
    if (!share.isPart() || isStopped.getAsBoolean()) {
      return; // Who is stopped does not do what comes next, so the others must not count on it.
    }
    long deadline = deadline(patienceSeconds);
    place++;
    try {
      checkSameCell(what);
      come();
      while (!isStopped.getAsBoolean()) {
        checkSameCell(what);
        Set<Integer> missing = missing(place);
        if (missing.isEmpty()) {
          return;
        }
        Set<Integer> gone = at(EXIT);
        gone.retainAll(missing(place));
        if (!gone.isEmpty()) {
          throw new UserException(words(gone) + " left before " + what + "; see the output there");
        }
        if (System.nanoTime() > deadline) {
          throw new UserException(words(missing) + " did not reach " + what + " within " + patienceSeconds
              + " s (" + Share.WAIT + ")");
        }
        sleep();
      }
    } catch (InvalidQueryException e) {
      throw new UserException("driver 1/" + share.drivers() + " dropped keyspace " + keyspace + " before " + what
          + "; see the output there");
    }
  }

  /// The first driver may have gone on to the next cell, with a new keyspace of the same name.
  private void checkSameCell(String what) {
    if (!isSameCell()) {
      throw new UserException("driver 1/" + share.drivers() + " left this cell before " + what + "; see the output there");
    }
  }

  private boolean isSameCell() {
    Row row = execute("SELECT process FROM %s WHERE place = ? AND driver = 1", ENTRANCE).one();
    return row != null && name.equals(row.getString("process"));
  }

  private Set<Integer> missing(int where) {
    Set<Integer> missing = new TreeSet<>();
    for (int driver = 1; driver <= share.drivers(); driver++) {
      missing.add(driver);
    }
    missing.removeAll(at(where));
    return missing;
  }

  private String words(Set<Integer> drivers) {
    List<String> names = new ArrayList<>();
    drivers.forEach(each -> names.add(each + "/" + share.drivers()));
    return (names.size() == 1 ? "driver " : "drivers ") + String.join(", ", names);
  }

  /// Says that this driver does not come again. The first waits until those who came have gone, too, unless it was stopped: then
  /// it has little time left in which to drop the keyspace.
  void leave() {
    if (name.isEmpty()) {
      return;
    }
    try {
      if (!isSameCell()) {
        return; // Others have met there since, and do not wait for this driver.
      }
      place = EXIT;
      come();
      long deadline = deadline(LEAVE_SECONDS);
      while (isFirst() && !isStopped.getAsBoolean() && !at(EXIT).containsAll(at(ENTRANCE)) && System.nanoTime() < deadline) {
        sleep();
      }
    } catch (DriverException e) {
      // The others wait for this driver until their patience ends.
    }
  }

  private Set<Integer> at(int where) {
    Set<Integer> drivers = new TreeSet<>();
    execute("SELECT driver FROM %s WHERE place = ?", where).forEach(row -> drivers.add(row.getInt("driver")));
    return drivers;
  }

  /// Every statement here can be done twice, and is when others keep the cluster so busy that it does not answer in time.
  private ResultSet execute(String cql, Object... values) {
    long deadline = deadline(BUSY_SECONDS);
    while (true) {
      try {
        return session.execute(SimpleStatement.newInstance(cql.formatted(keyspace + "." + TABLE), values)
            .setConsistencyLevel(LEVEL).setSerialConsistencyLevel(DefaultConsistencyLevel.LOCAL_SERIAL).setTimeout(TIMEOUT));
      } catch (InvalidQueryException e) {
        throw e;
      } catch (DriverException e) {
        if (System.nanoTime() > deadline) {
          throw e;
        }
        sleep();
      }
    }
  }

  private static long deadline(long seconds) {
    return System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
  }

  private static void sleep() {
    try {
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for other drivers", e);
    }
  }
}
