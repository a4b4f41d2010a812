package org.rumbench.workload.trace.source;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;

/// Maps one Redis command to trace operations. A string or a hash is one record; other types are dropped.
final class RedisCommand {
  private static final Pattern NAME = Pattern.compile("[A-Z0-9_.:|-]{1,64}");
  private static final Pattern CHANGES_NOTHING = Pattern.compile("PING|ECHO|AUTH|HELLO|SELECT|CLIENT|INFO|CONFIG|COMMAND|MULTI|EXEC"
      + "|DISCARD|(UN)?WATCH|QUIT|RESET|DBSIZE|KEYS|[HSZ]?SCAN|RANDOMKEY|S?PUBLISH|[PS]?(UN)?SUBSCRIBE|PUBSUB|SCRIPT|FUNCTION|TIME"
      + "|CLUSTER|READONLY|READWRITE|ASKING|WAIT(AOF)?|ROLE|REPLCONF|SLOWLOG|LATENCY|MEMORY|OBJECT|ACL|MODULE|MONITOR|LASTSAVE"
      + "|(BG)?SAVE|DUMP|P?EXPIRETIME|H(STRLEN|RANDFIELD|P?TTL)|GETBIT|BIT(COUNT|POS)|SUBSTR|LCS|.*_RO|L(RANGE|LEN|INDEX|POS)"
      + "|S(MEMBERS|M?ISMEMBER|CARD|RANDMEMBER|INTER(CARD)?|UNION|DIFF)|PFCOUNT|GEO(POS|DIST|HASH|SEARCH)"
      + "|Z((REV)?RANGE(BYSCORE|BYLEX)?|(REV)?RANK|M?SCORE|CARD|(LEX)?COUNT|RANDMEMBER|INTER(CARD)?|UNION|DIFF)"
      + "|X((REV)?RANGE|LEN|READ|INFO|PENDING)");
  private static final int COUNTER_BYTES = 8;
  private static final int MAX_STRING_BYTES = 512 << 20;
  private static final int ANY = Integer.MAX_VALUE;
  /// Results of [#ttlMillis] besides a TTL.
  private static final long EXPIRED = -1;
  private static final long INVALID = -2;

  private final Line line;
  private final OperationMapper mapper;
  private final int database;
  private final long nowMillis;
  private final String name;

  /// The fields of `line` are the decoded command and its arguments; `nowMillis` is Unix time.
  RedisCommand(Line line, OperationMapper mapper, int database, long nowMillis) {
    this.line = line;
    this.mapper = mapper;
    this.database = database;
    this.nowMillis = nowMillis;
    this.name = line.upperCase(0);
  }

  void map() {
    switch (name) {
      case "GET" -> onKey(1, 1, mapper::get);
      case "MGET", "EXISTS", "TOUCH" -> onEachKey(1, "get", _ -> mapper.get());
      case "STRLEN", "GETRANGE", "TTL", "PTTL", "TYPE", "HGET", "HMGET", "HGETALL", "HEXISTS", "HKEYS", "HVALS",
          "HLEN" -> onKey(1, ANY, () -> get("get"));
      case "SET" -> set();
      case "SETEX", "PSETEX" -> setWithTtl();
      case "SETNX" -> onKey(2, 2, () -> mapper.putIf(name, false, line.length(2), 0));
      case "MSET" -> onEachKey(2, "put", key -> mapper.put(line.length(key + 1), 0));
      case "GETSET" -> onKey(2, 2, () -> {
        get("get and put");
        mapper.put(line.length(2), 0);
      });
      case "GETDEL" -> onKey(1, 1, () -> {
        get("get and delete");
        mapper.delete();
      });
      case "DEL", "UNLINK" -> onEachKey(1, "delete", _ -> mapper.delete());
      case "INCR", "DECR", "INCRBY", "DECRBY", "INCRBYFLOAT" ->
          onKey(1, 2, () -> mapper.update(name, mapper.valueBytes(COUNTER_BYTES)));
      case "APPEND" -> onKey(2, 2, () -> mapper.update(name, mapper.valueBytes(0) + line.length(2)));
      case "SETRANGE" -> extend(1, line.fields() > 3 ? line.length(3) : 0);
      case "SETBIT" -> extend(Byte.SIZE, 1);
      case "MSETNX" -> setAllIfAbsent();
      case "HSET", "HMSET", "HSETNX", "HINCRBY", "HINCRBYFLOAT" -> updateHash();
      case "HDEL" -> onKey(2, ANY, this::deleteFields);
      case "RENAME", "RENAMENX", "COPY", "MOVE" -> copy();
      case "FLUSHDB", "FLUSHALL" -> {
        mapper.note("mapped: " + name + " to a delete of each record");
        mapper.flush(name.equals("FLUSHDB") ? database : -1);
      }
      case "EXPIRE" -> expire("EX");
      case "PEXPIRE" -> expire("PX");
      case "EXPIREAT" -> expire("EXAT");
      case "PEXPIREAT" -> expire("PXAT");
      case "PERSIST" -> onKey(1, 1, () -> changeTtl(0, mapper.remainingTtlMillis() > 0));
      case "GETEX" -> getWithTtl();
      case "EVAL", "EVALSHA", "EVAL_RO", "EVALSHA_RO", "FCALL", "FCALL_RO" ->
          drop(" (the script's commands are imported)");
      default -> {
        drop("");
        if (!CHANGES_NOTHING.matcher(name).matches()) {
          mapper.warn("dropped commands write other types than strings and hashes, or are unknown");
        }
      }
    }
    mapper.count(name, 1);
  }

  private void drop(String reason) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("the first quoted string is not a command name");
    }
    mapper.note("dropped: " + name + reason);
  }

  /// MONITOR also shows commands that fail because of an argument.
  private void dropInvalid() {
    drop(" with an invalid or unsupported argument");
  }

  private void requireArguments(int min, int max) {
    if (line.fields() - 1 < min || line.fields() - 1 > max) {
      throw new IllegalArgumentException("wrong number of arguments for " + name);
    }
  }

  private boolean select(int field) {
    return mapper.select(database, line.bytes, line.from(field), line.to(field), 0);
  }

  private void onKey(int minArguments, int maxArguments, Runnable action) {
    requireArguments(minArguments, maxArguments);
    if (select(1)) {
      action.run();
    }
  }

  private void onEachKey(int step, String result, IntConsumer action) {
    requireArguments(step, ANY);
    if ((line.fields() - 1) % step != 0) {
      dropInvalid();
      return;
    }
    for (int field = 1; field < line.fields(); field += step) {
      if (select(field)) {
        mapper.note("mapped: " + name + " key to " + result);
        action.accept(field);
      }
    }
  }

  private void get(String result) {
    mapper.note("mapped: " + name + " to " + result);
    mapper.get();
  }

  private void set() {
    requireArguments(2, ANY);
    String condition = "";
    boolean keepsTtl = false;
    boolean reads = false;
    long ttl = 0;
    for (int i = 3; i < line.fields() && ttl != INVALID; i++) {
      String option = line.upperCase(i);
      switch (option) {
        case "NX", "XX" -> condition = option;
        case "KEEPTTL" -> keepsTtl = true;
        case "GET" -> reads = true;
        default -> {
          ttl = positiveTtlMillis(option, ++i);
          if (!option.matches("[EP]X(AT)?")) {
            mapper.warn("SET with an unknown option is dropped");
          }
        }
      }
    }
    if (ttl == INVALID) {
      dropInvalid();
    } else if (select(1)) {
      set(condition, reads, keepsTtl ? mapper.remainingTtlMillis() : ttl);
    }
  }

  private void set(String condition, boolean reads, long ttl) {
    boolean mustExist = condition.equals("XX");
    if (!condition.isEmpty() && (!mapper.allows(mustExist) || (!reads && ttl != EXPIRED))) {
      mapper.putIf("SET " + condition, mustExist, line.length(2), ttl);
      return;
    }
    if (reads) {
      mapper.note("mapped: option GET of SET to get");
      if (condition.equals("NX")) {
        mapper.miss();
      } else {
        mapper.get();
      }
    }
    if (ttl == EXPIRED) {
      mapper.note("mapped: SET with an expiry in the past to delete");
      mapper.delete();
    } else {
      mapper.put(line.length(2), ttl);
    }
  }

  private void setWithTtl() {
    requireArguments(3, 3);
    long ttl = positiveTtlMillis(name.equals("SETEX") ? "EX" : "PX", 2);
    if (ttl == INVALID) {
      dropInvalid();
    } else if (select(1)) {
      mapper.note("mapped: " + name + " to put");
      mapper.put(line.length(3), ttl);
    }
  }

  /// SETRANGE and SETBIT, whose offset counts so many units per byte.
  private void extend(int unitsPerByte, int writtenBytes) {
    requireArguments(3, 3);
    long offset = line.digits(line.from(2), line.to(2));
    if (offset < 0 || offset / unitsPerByte + writtenBytes > MAX_STRING_BYTES) {
      dropInvalid();
    } else if (select(1)) {
      if (writtenBytes == 0) {
        get("get (no change)");
      } else {
        mapper.update(name, Math.max(mapper.valueBytes(0), (int) (offset / unitsPerByte + writtenBytes)));
      }
    }
  }

  private void setAllIfAbsent() {
    boolean isFree = true;
    for (int field = 1; field < line.fields(); field += 2) {
      isFree &= !select(field) || mapper.allows(false);
    }
    if (isFree) {
      onEachKey(2, "put (condition holds)", key -> mapper.put(line.length(key + 1), 0));
    } else {
      onEachKey(2, "get (condition fails)", _ -> mapper.lookUp());
    }
  }

  /// A hash is the sum of its known fields and values.
  private void updateHash() {
    requireArguments(3, ANY);
    if (line.fields() % 2 != 0) {
      dropInvalid();
      return;
    } else if (!select(1)) {
      return;
    }
    Map<String, Integer> fields = mapper.fields();
    if (name.equals("HSETNX") && fields.containsKey(line.text(2))) {
      get("get (condition fails)");
      return;
    }
    if (mapper.isAssumed()) {
      mapper.warn("hashes that may be older than the trace count only with the fields that it writes");
    }
    int bytes = fields.isEmpty() ? 0 : mapper.valueBytes(0);
    for (int field = 2; field < line.fields(); field += 2) {
      String text = line.text(field);
      int size = name.startsWith("HINCR") ? fields.getOrDefault(text, text.length() + COUNTER_BYTES) : text.length() + line.length(field + 1);
      bytes += size - Objects.requireNonNullElse(fields.put(text, size), 0);
    }
    mapper.update(name, fields, bytes);
  }

  private void deleteFields() {
    Map<String, Integer> fields = mapper.fields();
    int known = fields.size();
    int bytes = mapper.valueBytes(0);
    for (int field = 2; field < line.fields(); field++) {
      bytes -= Objects.requireNonNullElse(fields.remove(line.text(field)), 0);
    }
    if (fields.size() == known) {
      mapper.note("mapped: HDEL to get (no known field)");
      mapper.lookUp();
    } else if (fields.isEmpty()) {
      get("get and delete");
      mapper.delete();
    } else {
      mapper.update(name, fields, bytes);
    }
  }

  /// RENAME, RENAMENX, COPY and MOVE: a get, a put of another key and, unless it is a copy, a delete.
  private void copy() {
    requireArguments(2, name.equals("COPY") ? ANY : 2);
    boolean isMove = name.equals("MOVE");
    boolean replaces = name.equals("RENAME");
    long target = isMove ? line.digits(line.from(2), line.to(2)) : database;
    for (int i = 3; i < line.fields() && target >= 0; i++) {
      if (line.upperCase(i).equals("REPLACE")) {
        replaces = true;
      } else {
        target = line.upperCase(i).equals("DB") && ++i < line.fields() ? line.digits(line.from(i), line.to(i)) : -1;
      }
    }
    int to = isMove ? 1 : 2;
    if (target < 0 || target > Integer.MAX_VALUE || (target == database && line.text(1).equals(line.text(to)))) {
      dropInvalid();
      return;
    }
    int destination = mapper.select((int) target, line.bytes, line.from(to), line.to(to), 0) ? mapper.selected() : -1;
    boolean isAllowed = destination < 0 || replaces || mapper.allows(false);
    Map<String, Integer> fields = Map.of();
    int bytes = mapper.typicalValueBytes();
    long ttl = 0;
    if (select(1)) {
      get(name.equals("COPY") ? "get and put" : "get, put and delete");
      if (!isAllowed || !mapper.exists()) {
        return;
      }
      fields = name.equals("COPY") ? new HashMap<>(mapper.fields()) : mapper.fields();
      bytes = mapper.assumedValueBytes();
      ttl = mapper.remainingTtlMillis();
      if (!name.equals("COPY")) {
        mapper.delete();
      }
    } else if (isAllowed && destination >= 0) {
      mapper.note("assumed: " + name + " from a key outside the sample writes a typical value");
    }
    if (isAllowed && destination >= 0) {
      mapper.reselect(destination);
      mapper.putHash(fields, bytes, ttl);
    }
  }

  private void getWithTtl() {
    requireArguments(1, ANY);
    boolean hasOption = line.fields() > 2;
    long ttl = !hasOption || line.upperCase(2).equals("PERSIST") ? 0 : positiveTtlMillis(line.upperCase(2), 3);
    if (ttl == INVALID) {
      dropInvalid();
    } else if (select(1)) {
      changeTtl(ttl, hasOption && ttl != mapper.remainingTtlMillis());
    }
  }

  private void expire(String unit) {
    requireArguments(2, ANY);
    long ttl = ttlMillis(unit, 2);
    if (ttl == INVALID) {
      dropInvalid();
    } else if (select(1)) {
      long current = mapper.remainingTtlMillis();
      boolean applies = true;
      for (int i = 3; i < line.fields(); i++) {
        applies &= switch (line.upperCase(i)) {
          case "NX" -> current == 0;
          case "XX" -> current > 0;
          case "GT" -> current > 0 && ttl > current;
          case "LT" -> current == 0 || ttl < current;
          default -> false;
        };
      }
      changeTtl(ttl, applies);
    }
  }

  /// A store changes a TTL by rewriting the record.
  private void changeTtl(long ttl, boolean applies) {
    if (!applies || !mapper.allows(true)) {
      get("get (no change)");
    } else if (ttl == EXPIRED) {
      get("get and delete");
      mapper.delete();
    } else {
      get("get and put");
      mapper.rewrite(ttl);
    }
  }

  /// As [#ttlMillis], for the commands that reject a number below 1.
  private long positiveTtlMillis(String unit, int field) {
    return field < line.fields() && line.digits(line.from(field), line.to(field)) > 0
        ? ttlMillis(unit, field) : INVALID;
  }

  /// The TTL that an argument gives in one of SET's units, [#EXPIRED] or [#INVALID].
  private long ttlMillis(String unit, int field) {
    boolean isNegative = line.length(field) > 0 && line.bytes[line.from(field)] == '-';
    long number = line.digits(line.from(field) + (isNegative ? 1 : 0), line.to(field));
    long millis = switch (unit) {
      case "EX", "EXAT" -> Math.min(number, OperationMapper.MAX_SECONDS) * 1000;
      case "PX", "PXAT" -> number;
      default -> -1;
    };
    if (millis < 0) {
      return INVALID;
    }
    long ttl = millis - (unit.endsWith("AT") ? nowMillis : 0);
    return isNegative || ttl <= 0 ? EXPIRED : ttl;
  }
}
