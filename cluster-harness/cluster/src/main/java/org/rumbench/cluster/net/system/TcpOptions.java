package org.rumbench.cluster.net.system;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.membership.NodeAddress;

/// How the connections of a [TcpLoop] are protected. Both ends of a connection need the same options.
///
/// @param tls               mutual TLS for every connection; null for plain TCP, which is confined to loopback
/// @param idleTimeoutMillis a connection is closed after this long without a complete frame or a keepalive; 0 turns
///                          both the timeout and keepalives off
/// @param maxConnections    accepted at one address at a time; further ones are closed, so that sockets do not use up
///                          the file descriptors that the engine needs
public record TcpOptions(@Nullable MutualTls tls, int idleTimeoutMillis, int maxConnections) {
  /// For a cluster and its clients within one JVM.
  public static final TcpOptions EMBEDDED = new TcpOptions(null, 0, Integer.MAX_VALUE);

  /// For nodes and clients in separate processes.
  public static TcpOptions of(@Nullable MutualTls tls) {
    return new TcpOptions(tls, 10_000, 2_048);
  }

  /// Resolves an address to listen at or to dial. Throws [IllegalArgumentException] if the host is unknown, or if it
  /// is not loopback and there is no TLS.
  public InetSocketAddress resolve(NodeAddress address) {
    InetSocketAddress resolved = new InetSocketAddress(address.host(), address.port());
    if (resolved.isUnresolved()) {
      throw new IllegalArgumentException(address + ": unknown host");
    }
    if (tls == null && !resolved.getAddress().isLoopbackAddress()) {
      throw new IllegalArgumentException(
          address + " is not a loopback address, so it needs mutual TLS; give a TLS directory, or use 127.0.0.1");
    }
    if (resolved.getAddress().isAnyLocalAddress()) {
      throw new IllegalArgumentException(address + " is a wildcard; give the address at which others reach the node");
    }
    return resolved;
  }
}
