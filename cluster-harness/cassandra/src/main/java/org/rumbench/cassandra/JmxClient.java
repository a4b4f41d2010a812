package org.rumbench.cassandra;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import javax.rmi.ssl.SslRMIClientSocketFactory;
import org.jspecify.annotations.Nullable;

/// A JMX connection with a timeout on every call. After a failure the next call reconnects. Thread-safe.
///
/// RMI has no timeout per call, so each call runs on a daemon thread that the caller can abandon.
final class JmxClient implements AutoCloseable {
  /// Requests that go over one connection.
  interface Call<T> {
    T on(MBeanServerConnection beans) throws IOException, JMException;
  }

  private final String url;
  private final Map<String, Object> environment = new HashMap<>();
  private @Nullable JMXConnector connector;

  /// Connects on the first call. `login` is user and password, or empty; `isTls` concerns the RMI registry.
  JmxClient(InetSocketAddress address, List<String> login, boolean isTls) {
    String host = address.getHostString();
    url = "service:jmx:rmi:///jndi/rmi://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort()
        + "/jmxrmi";
    if (!login.isEmpty()) {
      environment.put(JMXConnector.CREDENTIALS, login.toArray(String[]::new));
    }
    if (isTls) {
      environment.put("com.sun.jndi.rmi.factory.socket", new SslRMIClientSocketFactory());
    }
  }

  /// Throws [IllegalStateException], with the underlying failure as its cause, if the call fails or times out.
  <T> T call(Duration timeout, Call<T> call) {
    FutureTask<T> task = new FutureTask<>(() -> attempt(call));
    Thread.ofPlatform().daemon().name("jmx").start(task);
    try {
      return task.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      close();
      throw new IllegalStateException(url + " timed out after " + timeout.toMillis() + " ms", e);
    } catch (ExecutionException e) {
      close();
      throw new IllegalStateException(
          url + " failed: " + String.valueOf(e.getCause()).replaceAll("\\s+", " "), e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for " + url, e);
    }
  }

  @SuppressWarnings("BanJNDI") // The only way to reach a JMX server by host and port; the user chose the address.
  private <T> T attempt(Call<T> call) throws IOException, JMException {
    JMXConnector open = current();
    if (open == null) {
      open = adopt(JMXConnectorFactory.connect(new JMXServiceURL(url), environment));
    }
    return call.on(open.getMBeanServerConnection());
  }

  private synchronized @Nullable JMXConnector current() {
    return connector;
  }

  /// Another call may have connected in the meantime.
  private synchronized JMXConnector adopt(JMXConnector opened) {
    if (connector == null) {
      connector = opened;
    } else {
      discard(opened);
    }
    return connector;
  }

  @Override
  public synchronized void close() {
    if (connector != null) {
      discard(connector);
      connector = null;
    }
  }

  /// Closing is a remote call as well, and can hang.
  private static void discard(JMXConnector unused) {
    Thread.ofPlatform().daemon().name("jmx close").start(() -> {
      try {
        unused.close();
      } catch (IOException e) {
        // The connection is already broken.
      }
    });
  }
}
