package org.rumbench.harness;

/// A mistake of the user, described in one line: what is wrong, where, and how to fix it. Ends the program with
/// [#exitStatus].
public final class UserException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /// Exit status of bad usage or input.
  public static final int BAD_INPUT = 2;

  private final int exitStatus;

  /// A mistake in usage or input.
  public UserException(String message) {
    this(message, BAD_INPUT);
  }

  /// A condition with an exit status of its own.
  public UserException(String message, int exitStatus) {
    super(message);
    this.exitStatus = exitStatus;
  }

  /// The same error without the line breaks of values that it quotes.
  public UserException onOneLine() {
    return new UserException(String.valueOf(getMessage()).replaceAll("\\R", " "), exitStatus);
  }

  /// What the process exits with.
  public int exitStatus() {
    return exitStatus;
  }

  /// Refuses the user's input with `message` unless `holds`.
  public static void require(boolean holds, String message) {
    if (!holds) {
      throw new UserException(message);
    }
  }
}
