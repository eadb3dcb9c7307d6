package io.kodama.platform.runtime;

import static java.nio.file.AccessMode.EXECUTE;
import static java.nio.file.AccessMode.WRITE;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Explains why files cannot be written to a directory, and what to do. Writes nothing; blocks. */
public final class WritableDirectory {

  private WritableDirectory() {}

  /**
   * Returns the cause and the fix, or empty if this process can write to the directory or create
   * it.
   */
  public static Optional<String> findProblem(Path directory) {
    Path target = directory.toAbsolutePath().normalize();
    Path existing = nearestExisting(target);
    if (!Files.isDirectory(existing)) {
      return Optional.of(existing + " is a file, not a directory. Choose another path.");
    }
    try {
      existing.getFileSystem().provider().checkAccess(existing, WRITE, EXECUTE);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          explain(target, e, System.getProperty("user.name"), SystemdService.isThisProcess()));
    }
  }

  static String explain(Path directory, IOException failure, String user, boolean isService) {
    if (failure instanceof AccessDeniedException) {
      // The kernel reports a missing permission first, which hides a read-only mount.
      return permissionDeniedMessage(directory, user)
          + (isService ? " The systemd unit must allow it too. " + systemdUnitHint(directory) : "");
    }
    // The failure message is localized and cannot be parsed. After missing permissions, a read-only
    // mount is the most common cause.
    String reason =
        "Cannot write to %s (%s). ".formatted(directory, StartupException.rootMessage(failure));
    return isService
        ? reason
            + "The systemd unit makes most directories read-only. "
            + systemdUnitHint(directory)
        : reason + "Mount its file system read-write, or choose another directory.";
  }

  static String permissionDeniedMessage(Path directory, String user) {
    Path existing = nearestExisting(directory);
    return "The user %s has no permission to write to %s%s. Choose another directory or, if only Kodama uses this one, run: %ssudo chown %s %s"
            .formatted(
                user,
                existing,
                FileOwner.describe(existing),
                existing.equals(directory) ? "" : "sudo mkdir -p " + directory + " && ",
                user,
                directory)
        + " (the user must also be able to enter its parent directories).";
  }

  static String systemdUnitHint(Path directory) {
    return "Run \"sudo systemctl edit %s\", add ReadWritePaths=-%s under [Service], and restart the service."
        .formatted(SystemdService.ofPackage().orElse("UNIT"), directory);
  }

  static Path nearestExisting(Path directory) {
    Path existing = directory;
    for (Path up = directory; up != null && !Files.exists(existing); up = up.getParent()) {
      existing = up;
    }
    return existing;
  }
}
