package org.rumbench.harness.machine;

import com.sun.management.GarbageCollectionNotificationInfo;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;

/// The pauses of this JVM's collector, as it reports them (whole milliseconds): those of G1's concurrent marking too,
/// but not the cycles of collectors that report cycles and pauses apart.
public final class GcPauses {
  /// One pause, in milliseconds since the JVM started.
  public record Pause(long beginMillis, long endMillis) {}

  private final List<Pause> pauses = new ArrayList<>();
  private final List<GarbageCollectorMXBean> collectors = new ArrayList<>();
  private final NotificationListener listener = (notification, _) -> onNotification(notification);

  /// The collector's clock starts after the JVM has initialised its heap, the uptime before. The promptest
  /// notification so far gives the difference.
  private long offsetMillis = Long.MAX_VALUE;

  /// Starts listening.
  public GcPauses() {
    for (GarbageCollectorMXBean bean : ManagementFactory.getGarbageCollectorMXBeans()) {
      if (hasPauses(bean.getName()) && bean instanceof NotificationEmitter emitter) {
        collectors.add(bean);
        emitter.addNotificationListener(listener, null, null);
      }
    }
  }

  /// Stops listening, for a JVM that outlives its cell. Call it once.
  public void stop() {
    for (GarbageCollectorMXBean bean : collectors) {
      try {
        ((NotificationEmitter) bean).removeNotificationListener(listener);
      } catch (ListenerNotFoundException e) {
        throw new IllegalStateException("it has stopped before", e);
      }
    }
  }

  /// Whether what the bean of that name reports are pauses.
  static boolean hasPauses(String beanName) {
    return !beanName.endsWith("Cycles");
  }

  private void onNotification(Notification notification) {
    if (notification.getUserData() instanceof CompositeData data
        && notification.getType().equals(GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION)) {
      GarbageCollectionNotificationInfo info = GarbageCollectionNotificationInfo.from(data);
      synchronized (pauses) {
        offsetMillis = Math.min(offsetMillis, uptimeMillis() - info.getGcInfo().getEndTime());
        pauses.add(
            new Pause(info.getGcInfo().getStartTime() + offsetMillis, info.getGcInfo().getEndTime() + offsetMillis));
      }
    }
  }

  /// Milliseconds since the JVM started, on the clock of the pauses.
  public static long uptimeMillis() {
    return ManagementFactory.getRuntimeMXBean().getUptime();
  }

  /// The sum of all pauses so far, including one that is not reported yet. Allocates nothing.
  public long totalMillis() {
    long total = 0;
    for (int i = 0; i < collectors.size(); i++) {
      total += collectors.get(i).getCollectionTime();
    }
    return total;
  }

  /// The pauses that were reported since the last call.
  public List<Pause> take() {
    synchronized (pauses) {
      List<Pause> taken = List.copyOf(pauses);
      pauses.clear();
      return taken;
    }
  }
}
