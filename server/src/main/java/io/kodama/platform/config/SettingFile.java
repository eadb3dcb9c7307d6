package io.kodama.platform.config;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A file that a setting names: what it holds, or one sentence why it cannot be read. */
public final class SettingFile {

  private SettingFile() {}

  /**
   * Reads the whole file.
   *
   * @param setting its key or variable, with which the sentence begins
   * @throws ConfigException when it cannot be read
   */
  public static byte[] read(String setting, Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new ConfigException(setting + ": " + why(file, e), e);
    }
  }

  /** Why it could not be read, and what helps. */
  public static String why(Path file, IOException failure) {
    return switch (failure) {
      case NoSuchFileException _ -> "there is no file " + file.toAbsolutePath();
      case AccessDeniedException _ -> denied(file.toAbsolutePath());
      default ->
          Files.isDirectory(file)
              ? file.toAbsolutePath() + " is a folder, not a file"
              : "%s cannot be read (%s)".formatted(file.toAbsolutePath(), failure.getMessage());
    };
  }

  /** Often it is not the file that is closed, but a folder on the way to it. */
  private static String denied(Path file) {
    Path closed = file;
    for (Path folder = file.getParent(); folder != null; folder = folder.getParent()) {
      if (Files.isDirectory(folder) && !Files.isExecutable(folder)) {
        closed = folder;
      }
    }
    return "%s cannot be read: the user %s has no permission for %s%s; use sudo, or for a service give its user read access"
        .formatted(
            file,
            System.getProperty("user.name"),
            closed.equals(file) ? "it" : closed,
            owner(closed));
  }

  private static String owner(Path path) {
    try {
      return ", which belongs to " + Files.getOwner(path).getName();
    } catch (IOException | UnsupportedOperationException e) {
      return "";
    }
  }
}
