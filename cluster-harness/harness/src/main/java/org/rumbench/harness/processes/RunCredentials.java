package org.rumbench.harness.processes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.rumbench.cluster.net.system.MutualTls;
import org.rumbench.cluster.net.system.TcpOptions;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.store.NodeHosts;
import org.rumbench.result.Directories;
import org.rumbench.storage.system.TemporaryDirectory;

/// The TLS of a cell's nodes and client. It travels through the pipe only, and is never stored.
///
/// @param directory   the user's credentials on each host; empty if there are none
/// @param certificate otherwise one for all hosts that was made for this cell; empty for plain TCP on loopback
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record RunCredentials(String directory, byte[] certificate, byte[] key) {
  static final RunCredentials NONE = new RunCredentials("", new byte[0], new byte[0]);

  private static final String ALIAS = "run";

  /// For nodes at these [#addresses].
  static RunCredentials of(Configuration settings, List<String> addresses) {
    if (!NodeHosts.TLS.in(settings).equals("-")) {
      return new RunCredentials(NodeHosts.TLS.in(settings), new byte[0], new byte[0]);
    }
    if (addresses.stream().allMatch(address -> InetAddress.ofLiteral(address).isLoopbackAddress())) {
      return NONE;
    }
    try {
      Path scratch = TemporaryDirectory.present().newDirectory("rumbench-tls-");
      try {
        return generated(scratch.resolve("store"), addresses);
      } finally {
        Directories.delete(scratch);
      }
    } catch (IOException | GeneralSecurityException e) {
      throw new UserException("cannot make TLS credentials (" + e.getMessage() + "); give your own with " + NodeHosts.TLS);
    }
  }

  /// Where the nodes listen. A host may resolve its own name to loopback, so only the user's certificates keep names.
  static List<String> addresses(Configuration settings) {
    return NodeHosts.of(settings).stream().map(host -> {
      try {
        String address = InetAddress.getByName(host).getHostAddress();
        return NodeHosts.TLS.in(settings).equals("-") ? address : host;
      } catch (UnknownHostException e) {
        throw new UserException("host " + host + " is unknown here; give a name or address at which the driver and the nodes reach it");
      }
    }).toList();
  }

  /// Only the JDK's `keytool` can issue a certificate. Its store is encrypted with a password that stays in memory.
  private static RunCredentials generated(Path store, List<String> addresses) throws IOException, GeneralSecurityException {
    String password = UUID.randomUUID().toString();
    ProcessBuilder keytool = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair",
        "-alias", ALIAS, "-keyalg", "EC", "-dname", "CN=rumbench", "-startdate", "-1d", "-validity", "60", "-keystore", store.toString(),
        "-storepass:env", "PASSWORD", "-ext", addresses.stream().distinct().collect(Collectors.joining(",ip:", "san=ip:", "")));
    keytool.environment().put("PASSWORD", password);
    Process process = keytool.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(output.strip().replace('\n', ' '));
    }
    KeyStore keys = KeyStore.getInstance(store.toFile(), password.toCharArray());
    return new RunCredentials("", keys.getCertificate(ALIAS).getEncoded(), keys.getKey(ALIAS, password.toCharArray()).getEncoded());
  }

  TcpOptions options() {
    MutualTls tls = !directory.isEmpty() ? MutualTls.load(Path.of(directory)) : key.length > 0 ? MutualTls.shared(certificate, key) : null;
    return new TcpOptions(tls, TcpOptions.EMBEDDED.idleTimeoutMillis(), TcpOptions.EMBEDDED.maxConnections());
  }
}
