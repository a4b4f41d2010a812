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
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.rumbench.cluster.membership.NodeAddress;

/// One party's credentials for TLS 1.3. Both ends must present a certificate of a trusted authority, and the
/// certificate of a node must name the host that was dialled. Immutable.
public final class MutualTls {
  private static final String NAMED_CURVE = "an EC key must name its curve: convert it with openssl pkey -ec_param_enc named_curve, or "
      + "create it with -pkeyopt ec_param_enc:named_curve, and issue its certificate again";

  private final Path directory;
  private final SslContext server;
  private final SslContext client;

  private MutualTls(Path directory, X509Certificate[] authority, X509Certificate[] chain, PrivateKey key) throws SSLException {
    this.directory = directory;
    server = build(SslContextBuilder.forServer(key, chain).clientAuth(ClientAuth.REQUIRE), authority);
    client = build(
        SslContextBuilder.forClient().keyManager(key, chain).endpointIdentificationAlgorithm("HTTPS"), authority);
  }

  /// Reads `ca.pem` (the trusted authorities), `cert.pem` and `key.pem` (PKCS #8, not encrypted) from a directory.
  /// Throws [IllegalArgumentException] if one is missing or invalid.
  public static MutualTls load(Path directory) {
    try {
      return new MutualTls(directory, certificates(file(directory, "ca.pem")), certificates(file(directory, "cert.pem")),
          privateKey(file(directory, "key.pem").toPath()));
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException(e.getMessage()
          + "; a TLS directory holds ca.pem, cert.pem and key.pem (PKCS #8, not encrypted)", e);
    }
  }

  /// Credentials that all parties share: a self-signed certificate, which is its own authority, and its EC key, both in DER.
  public static MutualTls shared(byte[] certificate, byte[] key) {
    try {
      X509Certificate[] chain =
          {(X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(certificate))};
      return new MutualTls(Path.of("memory"), chain, chain, KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)));
    } catch (GeneralSecurityException | SSLException e) {
      throw new IllegalArgumentException("the shared credentials are not valid: " + e.getMessage(), e);
    }
  }

  private static File file(Path directory, String name) {
    Path file = directory.resolve(name);
    if (!Files.isReadable(file)) {
      throw new IllegalArgumentException(file + " cannot be read");
    }
    return file.toFile();
  }

  /// The bodies of the PEM blocks with this label.
  private static List<byte[]> blocks(String text, String label) {
    return Pattern.compile("-----BEGIN " + label + "-----([^-]*)-----END").matcher(text).results()
        .map(block -> Base64.getMimeDecoder().decode(block.group(1))).toList();
  }

  private static X509Certificate[] certificates(File file) throws IOException {
    List<X509Certificate> chain = new ArrayList<>();
    try {
      for (byte[] block : blocks(Files.readString(file.toPath(), StandardCharsets.ISO_8859_1), "CERTIFICATE")) {
        chain.add((X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(block)));
      }
    } catch (CertificateException e) {
      throw new IllegalArgumentException(file + " is not a valid certificate (" + e.getMessage() + ")"
          + (String.valueOf(e.getMessage()).contains("ECParameters") ? "; " + NAMED_CURVE : ""), e);
    }
    if (chain.isEmpty()) {
      throw new IllegalArgumentException(file + " has no certificate in PEM form");
    }
    return chain.toArray(X509Certificate[]::new);
  }

  private static PrivateKey privateKey(Path file) throws IOException {
    String text = Files.readString(file, StandardCharsets.ISO_8859_1);
    List<byte[]> keys = blocks(text, "PRIVATE KEY");
    if (keys.isEmpty()) {
      throw new IllegalArgumentException(file + (text.contains("ENCRYPTED") ? " is encrypted" : " has no key in PKCS #8 form")
          + "; convert it with: openssl pkcs8 -topk8 -nocrypt -in key.pem -out new-key.pem");
    }
    for (String algorithm : List.of("EC", "RSA", "RSASSA-PSS", "EdDSA")) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(keys.getFirst()));
      } catch (GeneralSecurityException _) {
        // It may be of the next algorithm.
      }
    }
    throw new IllegalArgumentException(file + " is no RSA, Ed25519, Ed448 or EC key; " + NAMED_CURVE);
  }

  private static SslContext build(SslContextBuilder builder, X509Certificate[] authority) throws SSLException {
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
