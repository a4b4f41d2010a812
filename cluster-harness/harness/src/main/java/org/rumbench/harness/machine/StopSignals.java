package org.rumbench.harness.machine;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// SIGSTOP and SIGCONT on Linux, without the milliseconds that starting `kill` would take. Any thread.
public final class StopSignals {
  private static final int PR_SET_PDEATHSIG = 1;
  private static final long SIGKILL = 9;
  private static final int SIGCONT = 18;
  private static final int SIGSTOP = 19;
  private static final MethodHandle RAISE = function("raise", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
  private static final MethodHandle KILL = function("kill", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
  private static final MethodHandle SETPGID = function("setpgid", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
  private static final MethodHandle PRCTL =
      function("prctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG), Linker.Option.firstVariadicArg(1));
  private static final MethodHandle WAITID =
      function("waitid", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT));
  private static final int P_PID = 1;
  /// WNOHANG, WSTOPPED and WNOWAIT.
  private static final int PEEK_AT_STOP = 0x1 | 0x2 | 0x0100_0000;
  private static final int SIGINFO_BYTES = 128;
  /// In `/proc/PID/stat`: stopped, stopped under a tracer such as strace, zombie, dead.
  private static final String STOPPED_STATES = "TtZX";

  private StopSignals() {}

  @SuppressWarnings("restricted")
  private static MethodHandle function(String name, FunctionDescriptor descriptor, Linker.Option... options) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), descriptor, options);
  }

  /// Prepares this process for [#stopThisProcess]. Call it on a thread that lives as long as the process.
  ///
  /// The process leaves the shell's job: Ctrl-Z would stop it while its clock runs, and at logout the kernel sends
  /// SIGHUP to a job that has a stopped member. A stopped process cannot notice that its parent is gone, so the kernel
  /// is told to kill it when the thread that started it ends.
  public static void prepareThisProcess() {
    int status;
    try {
      status = (int) PRCTL.invokeExact(PR_SET_PDEATHSIG, SIGKILL);
      // It fails only for a session leader, which belongs to no job.
      int _ = (int) SETPGID.invokeExact(0, 0);
    } catch (Throwable e) {
      throw new AssertionError("a native call throws nothing", e);
    }
    if (status != 0) {
      throw new IllegalStateException("this system refuses prctl(PR_SET_PDEATHSIG), which turns need; set turns=off");
    }
  }

  /// Stops all threads of this process, and returns when it is continued.
  public static void stopThisProcess() {
    try {
      int _ = (int) RAISE.invokeExact(SIGSTOP);
    } catch (Throwable e) {
      throw new AssertionError("a native call throws nothing", e);
    }
  }

  /// Continues a process, if it is stopped.
  public static void resume(ProcessHandle process) {
    try {
      if (process.isAlive()) {
        int _ = (int) KILL.invokeExact(Math.toIntExact(process.pid()), SIGCONT);
      }
    } catch (Throwable e) {
      throw new AssertionError("a native call throws nothing", e);
    }
  }

  /// Whether the kernel reports that all threads of a child have stopped. It takes microseconds, and [#isStopped]
  /// milliseconds, but a traced child may not be reported.
  public static boolean hasReportedStop(ProcessHandle child) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment info = arena.allocate(SIGINFO_BYTES, Long.BYTES);
      int status = (int) WAITID.invokeExact(P_PID, Math.toIntExact(child.pid()), info, PEEK_AT_STOP);
      // Without a report, si_signo stays 0.
      return status == 0 && info.get(JAVA_INT, 0) != 0;
    } catch (Throwable e) {
      throw new AssertionError("a native call throws nothing", e);
    }
  }

  /// Whether no thread of a process runs. One that is in fsync or in a direct read first finishes that call.
  public static boolean isStopped(ProcessHandle process) {
    try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
      return threads.allMatch(StopSignals::isThreadStopped);
    } catch (IOException | UncheckedIOException _) {
      return true; // It has ended.
    }
  }

  private static boolean isThreadStopped(Path thread) {
    String stat = String.join("", ProcessMeter.lines(thread.resolve("stat")));
    return stat.isEmpty() || STOPPED_STATES.indexOf(stat.charAt(stat.lastIndexOf(')') + 2)) >= 0;
  }
}
