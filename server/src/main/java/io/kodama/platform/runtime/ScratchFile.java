package io.kodama.platform.runtime;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/** Temporary files for data that does not fit in memory. */
public final class ScratchFile {

  private ScratchFile() {}

  /**
   * Opens a temporary file that is unlinked immediately, so no user content remains on disk however
   * the process ends.
   */
  public static FileChannel open() throws IOException {
    return FileChannel.open(
        Files.createTempFile("kodama-scratch", ""),
        StandardOpenOption.READ,
        StandardOpenOption.WRITE,
        StandardOpenOption.DELETE_ON_CLOSE);
  }
}
