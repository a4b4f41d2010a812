package org.rumbench.workload.trace.source;

/// Reads the output of Redis's MONITOR: `seconds.micros [database address] "command" "argument"...`. Its error messages
/// quote nothing, because the lines hold real values.
final class RedisReader implements SourceReader {
  private static final String SYNTAX = "expected SECONDS.MICROS [DATABASE ADDRESS] \"COMMAND\" \"ARGUMENT\"...";
  private static final int FRACTION_DIGITS = 6;

  /// Whether a timestamp has shown that Dragonfly wrote the file.
  private boolean isDragonfly;

  static boolean recognizes(String firstLine) {
    return firstLine.matches("(?is)\\s*\\+?(OK|\\d+\\.\\d+\\s+\\[\\S+\\s.*|Warning: Using a password.*)");
  }

  @Override
  public long tickMicros() {
    return 1;
  }

  @Override
  public void read(Line line, OperationMapper mapper) {
    line.splitWords(3);
    if (line.fields() == 1 && line.upperCase(0).matches("\\+?OK")) {
      return;
    }
    if (line.bytes[line.to(0) - 1] == ':' && line.upperCase(0).matches("ERROR:|WARNING:")) {
      mapper.note("dropped: message of redis-cli");
      return;
    }
    if (line.fields() < 3 || line.bytes[line.from(1)] != '[') {
      throw new IllegalArgumentException(SYNTAX);
    }
    long database = line.digits(line.from(1) + 1, line.to(1));
    boolean isKvrocks = database < 0 && line.text(1).matches("\\[[A-Za-z_][\\w.:-]*");
    long micros = timeMicros(line, isKvrocks);
    database = isKvrocks ? mapper.namespace(line.text(1)) : database;
    int position = line.from(2);
    while (position < line.end && line.bytes[position] != '"') {
      position++;
    }
    if (database < 0 || database > Integer.MAX_VALUE || position == line.end || !followsBracket(line, position)) {
      throw new IllegalArgumentException(SYNTAX);
    }
    line.clearFields();
    while (position < line.end) {
      position = line.skipSpace(addArgument(line, position), line.end);
    }
    mapper.at(micros);
    new RedisCommand(line, mapper, (int) database, micros / 1000).map();
  }

  private static boolean followsBracket(Line line, int position) {
    do {
      position--;
    } while (line.skipSpace(position, position + 1) > position);
    return line.bytes[position] == ']';
  }

  /// A capture from a plain TCP connection has the protocol's `+` before each line. Kvrocks and Dragonfly print the
  /// microseconds without padding, and Dragonfly adds the digit 6.
  private long timeMicros(Line line, boolean isUnpadded) {
    int from = line.from(0) + (line.bytes[line.from(0)] == '+' ? 1 : 0);
    int point = from;
    while (point < line.to(0) && line.bytes[point] != '.') {
      point++;
    }
    long seconds = line.digits(from, point);
    long fraction = line.digits(point + 1, line.to(0));
    int missingDigits = FRACTION_DIGITS - (line.to(0) - point - 1);
    isDragonfly |= missingDigits == -1 && fraction % 10 == 6;
    if (isDragonfly && fraction % 10 == 6 && missingDigits >= -1) {
      fraction /= 10;
      missingDigits = 0;
    }
    if (seconds < 0 || seconds > OperationMapper.MAX_SECONDS || fraction < 0 || missingDigits < 0) {
      throw new IllegalArgumentException(SYNTAX);
    }
    return seconds * 1_000_000 + fraction * Math.powExact(10L, isUnpadded ? 0 : missingDigits);
  }

  /// Decodes a quoted string in place, adds it as a field, and returns the position after it.
  private static int addArgument(Line line, int from) {
    byte[] bytes = line.bytes;
    if (bytes[from] != '"') {
      throw new IllegalArgumentException(SYNTAX);
    }
    int to = from;
    for (int i = from + 1; i < line.end; i++) {
      int value = bytes[i] & 0xff;
      if (value == '"') {
        line.add(from, to);
        return i + 1;
      }
      if (value == '\\' && ++i < line.end) {
        value = unescape(line, i);
        if (value < 0) {
          throw new IllegalArgumentException("invalid escape sequence at column " + (i - line.start));
        }
        i += bytes[i] == 'x' ? 2 : 0;
      }
      bytes[to++] = (byte) value;
    }
    throw new IllegalArgumentException("no closing quote; if the capture was cut off, delete this line");
  }

  private static int unescape(Line line, int index) {
    return switch (line.bytes[index]) {
      case 'x' -> line.hexByte(index + 1);
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'a' -> 7;
      case 'b' -> '\b';
      case '"', '\\' -> line.bytes[index];
      default -> -1;
    };
  }
}
