package org.rumbench.interfaces;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Writer;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;

/// A Redis on loopback that fsyncs before it answers a write, with one blocking connection for each thread.
final class Redis implements AutoCloseable {
  private static final byte[] SET = "SET".getBytes(US_ASCII);
  private static final byte[] GET = "GET".getBytes(US_ASCII);
  private static final byte[] LINE_END = {'\r', '\n'};

  private record Connection(InputStream in, OutputStream out) {}

  private final List<Connection> connections = new ArrayList<>();

  Redis(Path directory, int port, int threads) throws IOException {
    Process server = Processes.start(new ProcessBuilder("redis-server", "--bind", "127.0.0.1",
        "--port", String.valueOf(port), "--dir", directory.toString(), "--appendonly", "yes",
        "--appendfsync", "always", "--save", "").redirectErrorStream(true));
    awaitReady(server.inputReader());
    for (int thread = 0; thread < threads; thread++) {
      Socket socket = new Socket(NodeRows.LOOPBACK, port);
      socket.setTcpNoDelay(true);
      connections.add(new Connection(new BufferedInputStream(socket.getInputStream(), 1 << 16),
          new BufferedOutputStream(socket.getOutputStream(), 1 << 16)));
    }
  }

  /// Only the log tells that the port belongs to this server. The rest is discarded, so the pipe never fills.
  private static void awaitReady(BufferedReader log) throws IOException {
    StringBuilder text = new StringBuilder();
    while (text.indexOf("Ready to accept connections") < 0) {
      String line = log.readLine();
      Rounds.check(line != null, "Redis did not start:\n" + text);
      text.append(line).append('\n');
    }
    Thread.ofPlatform().daemon().start(new FutureTask<>(() -> log.transferTo(Writer.nullWriter())));
  }

  void put(int thread, byte[] key, byte[] value) throws IOException {
    Rounds.check(call(connections.get(thread), SET, key, value).equals("+OK"), "Redis refused a put");
  }

  byte[] get(int thread, byte[] key) throws IOException {
    Connection connection = connections.get(thread);
    String reply = call(connection, GET, key);
    Rounds.check(reply.startsWith("$") && !reply.equals("$-1"), "Redis missed a value");
    byte[] value = new byte[Integer.parseInt(reply.substring(1))];
    connection.in().readNBytes(value, 0, value.length);
    connection.in().skipNBytes(LINE_END.length);
    return value;
  }

  /// Sends a command in RESP, and returns the first line of the reply.
  private static String call(Connection connection, byte[]... words) throws IOException {
    OutputStream out = connection.out();
    out.write(("*" + words.length + "\r\n").getBytes(US_ASCII));
    for (byte[] word : words) {
      out.write(("$" + word.length + "\r\n").getBytes(US_ASCII));
      out.write(word);
      out.write(LINE_END);
    }
    out.flush();
    StringBuilder line = new StringBuilder();
    for (int next = connection.in().read(); next != '\n'; next = connection.in().read()) {
      Rounds.check(next >= 0, "Redis closed the connection");
      line.append((char) next);
    }
    return line.toString().strip();
  }

  @Override
  public void close() throws IOException {
    for (Connection connection : connections) {
      connection.out().close();
    }
  }
}
