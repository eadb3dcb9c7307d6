package io.kodama.app;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * Lets a test start a process that can handle SIGHUP. Under {@code nohup} the signal is ignored,
 * child processes inherit that, and a JVM installs no handler for an ignored SIGHUP.
 */
final class HangUpSignal {

  private static final int SIGHUP = 1;
  private static final long SIG_IGN = 1;

  /** Larger than {@code struct sigaction}, whose first field is the handler. */
  private static final int STRUCT_LONGS = 32;

  private HangUpSignal() {}

  /** Runs the action while this process does not ignore SIGHUP. */
  static void runUnignored(Runnable action) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment current = arena.allocate(JAVA_LONG, STRUCT_LONGS);
      sigaction(MemorySegment.NULL, current);
      if (current.get(JAVA_LONG, 0) != SIG_IGN) {
        action.run();
        return;
      }
      sigaction(arena.allocate(JAVA_LONG, STRUCT_LONGS), MemorySegment.NULL); // SIG_DFL is 0
      try {
        action.run();
      } finally {
        sigaction(current, MemorySegment.NULL);
      }
    }
  }

  @SuppressWarnings("restricted")
  private static void sigaction(MemorySegment next, MemorySegment previous) {
    Linker linker = Linker.nativeLinker();
    MethodHandle function =
        linker.downcallHandle(
            linker.defaultLookup().findOrThrow("sigaction"),
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, ADDRESS));
    int result;
    try {
      result = (int) function.invokeExact(SIGHUP, next, previous);
    } catch (Throwable e) {
      throw new IllegalStateException("cannot call sigaction", e);
    }
    if (result != 0) {
      throw new IllegalStateException("sigaction failed");
    }
  }
}
