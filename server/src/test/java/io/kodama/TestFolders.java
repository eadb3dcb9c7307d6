package io.kodama;

import io.kodama.platform.runtime.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Temporary directories for fixtures that all tests of a JVM share. */
public final class TestFolders {

  private TestFolders() {}

  /** Creates a directory that is deleted when the JVM exits. */
  public static Path untilExit(String prefix) {
    return untilExit(prefix, () -> {});
  }

  /**
   * Creates a directory for a process.
   *
   * @param stop ends the process before the directory is deleted
   */
  public static Path untilExit(String prefix, Runnable stop) {
    try {
      Path folder = Files.createTempDirectory(prefix);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder, stop)));
      return folder;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void delete(Path folder, Runnable stop) {
    stop.run();
    try {
      FileTree.delete(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
