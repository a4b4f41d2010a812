package org.rumbench.cluster.net.system;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLException;
import org.rumbench.cluster.membership.NodeAddress;

/// One party's credentials for TLS 1.3. Both ends must present a certificate of a trusted authority, and the
/// certificate of a node must name the host that was dialled. Immutable.
public final class MutualTls {
  private final Path directory;
  private final SslContext server;
  private final SslContext client;

  private MutualTls(Path directory) throws SSLException {
    this.directory = directory;
    File authority = file("ca.pem");
    File certificate = file("cert.pem");
    File key = file("key.pem");
    server = build(SslContextBuilder.forServer(certificate, key).clientAuth(ClientAuth.REQUIRE), authority);
    client = build(
        SslContextBuilder.forClient().keyManager(certificate, key).endpointIdentificationAlgorithm("HTTPS"), authority);
  }

  /// Reads `ca.pem` (the trusted authorities), `cert.pem` and `key.pem` (PKCS #8, not encrypted) from a directory.
  /// Throws [IllegalArgumentException] if one is missing or invalid.
  public static MutualTls load(Path directory) {
    try {
      return new MutualTls(directory);
    } catch (SSLException | IllegalArgumentException e) {
      throw new IllegalArgumentException(e.getMessage()
          + "; a TLS directory holds ca.pem, cert.pem and key.pem (PKCS #8, not encrypted)", e);
    }
  }

  private File file(String name) {
    Path file = directory.resolve(name);
    if (!Files.isReadable(file)) {
      throw new IllegalArgumentException(file + " cannot be read");
    }
    return file.toFile();
  }

  private static SslContext build(SslContextBuilder builder, File authority) throws SSLException {
    return builder.sslProvider(SslProvider.JDK).protocols("TLSv1.3").trustManager(authority).build();
  }

  SslHandler accepting() {
    return server.newHandler(ByteBufAllocator.DEFAULT);
  }

  SslHandler dialling(NodeAddress address) {
    return client.newHandler(ByteBufAllocator.DEFAULT, address.host(), address.port());
  }

  /// Runs a handshake with itself in memory. A node with an expired certificate, the wrong key or the wrong host name
  /// would otherwise start, and be unreachable.
  void checkCanServe(NodeAddress address) {
    EmbeddedChannel accepted = new EmbeddedChannel(accepting());
    EmbeddedChannel dialled = new EmbeddedChannel(dialling(address));
    try {
      while (!dialled.outboundMessages().isEmpty()) {
        transfer(dialled, accepted);
        transfer(accepted, dialled);
      }
    } catch (DecoderException e) {
      throw new IllegalArgumentException("the credentials in " + directory + " are not valid for " + address.host()
          + " (" + TcpConnection.describe(e) + "); cert.pem must name that host, match key.pem and be signed by ca.pem",
          e);
    } finally {
      for (EmbeddedChannel channel : List.of(accepted, dialled)) {
        ChannelFuture _ = channel.pipeline().close();
        channel.releaseOutbound();
      }
    }
  }

  private static void transfer(EmbeddedChannel source, EmbeddedChannel target) {
    for (Object bytes = source.readOutbound(); bytes != null; bytes = source.readOutbound()) {
      target.writeInbound(bytes);
    }
  }
}
