package org.rumbench.runtime.system;

import java.util.List;
import java.util.stream.Stream;

/// What the libraries of the storage layer need of every JVM in which it runs. The launcher and the build pass the same.
public final class JvmFlags {
  private static final String OPENS_CHANNELS = "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED";

  /// The flags.
  public static final List<String> REQUIRED =
      List.of(
          "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED",
          "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
          "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
          OPENS_CHANNELS,
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow");

  /// Enough on 64-bit Linux for every storage but `mapped`. Agrona needs the export; the other flag silences a warning.
  public static final List<String> MINIMAL =
      List.of("--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED", "--enable-native-access=ALL-UNNAMED");

  private JvmFlags() {}

  /// Throws [IllegalStateException], in one line with the flags, if this JVM was started without them.
  public static void check() {
    Module base = Object.class.getModule();
    Module own = JvmFlags.class.getModule();
    if (!base.isExported("jdk.internal.misc", own) || !base.isExported("jdk.internal.ref", own)
        || !base.isOpen("java.lang.reflect", own) || !base.isOpen("sun.nio.ch", own)) {
      throw missing(REQUIRED);
    }
  }

  /// As [#check], but only for what one value of the setting `storage` needs on this system.
  public static void checkFor(String storage) {
    if (storage.equals("mapped")) {
      check();
    } else if (OperatingSystem.isLinux64()) {
      checkMinimal();
    } else if (!hasMinimal() || !Object.class.getModule().isOpen("sun.nio.ch", JvmFlags.class.getModule())) {
      throw missing(Stream.concat(MINIMAL.stream(), Stream.of(OPENS_CHANNELS)).toList());
    }
  }

  /// As [#check], but only for [#MINIMAL].
  public static void checkMinimal() {
    if (!hasMinimal()) {
      throw missing(MINIMAL);
    }
  }

  private static boolean hasMinimal() {
    return Object.class.getModule().isExported("jdk.internal.misc", JvmFlags.class.getModule());
  }

  private static IllegalStateException missing(List<String> flags) {
    return new IllegalStateException(
        "start this JVM with " + String.join(" ", flags) + " (tests of Maven: argLine of maven-surefire-plugin)");
  }
}
