package org.rumbench.harness;

/// Refuses arguments that the JVM has not decoded as they were typed.
public final class TypedArguments {
  private TypedArguments() {}

  /// Ends the process with one line if an argument has lost bytes, or was not decoded as UTF-8.
  public static void check(String[] arguments) {
    String encoding = System.getProperty("sun.jnu.encoding", "UTF-8");
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i].chars().anyMatch(code -> code == 0xfffd || (code > 0x7f && !encoding.equals("UTF-8")))) {
        System.err.println("rumbench: argument " + (i + 1) + (encoding.equals("UTF-8")
            ? " is not valid UTF-8; give a client's key or value as \\xHH with --escaped"
            : " is not ASCII, and the locale's encoding is " + encoding + "; set LC_ALL to an installed UTF-8 locale (locale -a)"));
        System.exit(UserException.BAD_INPUT);
      }
    }
  }
}
