package org.rumbench.harness.targets;

import io.netty.channel.ManualIoEventLoop;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.cluster.net.system.TcpOptions;
import org.rumbench.workload.system.PreciseLoop;

/// Chooses the event loop of the driver's cluster client.
public final class ClientLoops {
  private ClientLoops() {}

  /// A loop on the driver's own thread, which must be the calling one. Where that is not possible, a loop with a thread
  /// of its own, which costs two more wake-ups per request.
  public static TcpLoop open(PreciseLoop driver) {
    return open(driver, TcpOptions.EMBEDDED);
  }

  /// The same with other options.
  public static TcpLoop open(PreciseLoop driver, TcpOptions options) {
    TcpLoop loop = TcpLoop.onCallingThread(options).orElseGet(() -> TcpLoop.start("client-loop", options));
    ManualIoEventLoop manual = loop.manual();
    if (manual != null) {
      driver.host(new NettyGuest(manual));
    }
    return loop;
  }

  private record NettyGuest(ManualIoEventLoop loop) implements PreciseLoop.GuestLoop {
    /// For Netty, a negative time means "do not wait" and "run no tasks".
    private static final long NONE = -1;

    @Override
    public void runTasks() {
      loop.runNonBlockingTasks(0);
    }

    @Override
    public void poll(long nanos) {
      loop.run(nanos == 0 ? NONE : nanos, NONE);
    }

    /// A task, because a bare wake-up is lost if it comes just before the wait.
    @Override
    public void wake() {
      if (!loop.inEventLoop() && !loop.isShuttingDown()) {
        loop.execute(() -> {});
      }
    }
  }
}
