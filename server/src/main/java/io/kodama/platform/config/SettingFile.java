package io.kodama.platform.config;

import io.kodama.platform.runtime.FileOwner;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads a file that a setting refers to, or explains in one sentence why it cannot be read. */
public final class SettingFile {

  private SettingFile() {}

  /**
   * Reads the whole file.
   *
   * @param setting the key or variable with which the error message starts
   * @throws ConfigException if it cannot be read
   */
  public static byte[] read(String setting, Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new ConfigException(setting + ": " + describeFailure(file, e), e);
    }
  }

  /** Describes why the file could not be read and how to fix it. */
  public static String describeFailure(Path file, IOException failure) {
    // A URL is easily given in place of the file that contains it.
    return switch (failure) {
      case NoSuchFileException _ ->
          "file not found: " + PasswordRedactor.redact(file.toAbsolutePath().toString());
      case AccessDeniedException _ -> describeAccessDenied(file.toAbsolutePath());
      default ->
          Files.isDirectory(file)
              ? file.toAbsolutePath() + " is a directory, not a file"
              : "%s cannot be read (%s)".formatted(file.toAbsolutePath(), failure.getMessage());
    };
  }

  /** The missing permission is often on a parent folder, not on the file itself. */
  private static String describeAccessDenied(Path file) {
    Path inaccessible = file;
    for (Path folder = file.getParent(); folder != null; folder = folder.getParent()) {
      if (Files.isDirectory(folder) && !Files.isExecutable(folder)) {
        inaccessible = folder;
      }
    }
    return "%s cannot be read: the user %s has no permission for %s%s; run the command with sudo or, for a service, give its user read access"
        .formatted(
            file,
            System.getProperty("user.name"),
            inaccessible.equals(file) ? "it" : inaccessible,
            FileOwner.describe(inaccessible));
  }
}
