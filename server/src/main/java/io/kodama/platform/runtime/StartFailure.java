package io.kodama.platform.runtime;

import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The server cannot start for a reason that the operator can mend; the message is one sentence that
 * says how.
 */
public final class StartFailure extends Exception {

  private static final long serialVersionUID = 1L;

  public StartFailure(String message) {
    this(message, null);
  }

  public StartFailure(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /**
   * A dependency that did not answer in time.
   *
   * @param where its address, without secrets
   * @param setting which setting names it
   */
  public static StartFailure unreachable(
      String what, String where, String setting, Throwable cause) {
    return new StartFailure(
        "%s at %s cannot be reached (%s): start it, or correct %s"
            .formatted(what, where, root(cause), setting),
        cause);
  }

  /** Waits between two attempts. */
  public static void pause(Duration wait) throws StartFailure {
    try {
      Thread.sleep(wait);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartFailure("interrupted while the server started", e);
    }
  }

  /** What was wrong in the first place, in one line. */
  public static String root(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    String message =
        switch (root) {
          // The messages of these two are only a path.
          case AccessDeniedException e when e.getReason() == null ->
              e.getMessage() + ": permission denied";
          case NoSuchFileException e when e.getReason() == null ->
              e.getMessage() + ": no such file or directory";
          default -> root.getMessage();
        };
    return message == null || message.isBlank()
        ? root.getClass().getSimpleName()
        : message.strip().lines().findFirst().orElse("").strip();
  }
}
