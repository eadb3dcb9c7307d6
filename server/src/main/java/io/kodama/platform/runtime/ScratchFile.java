package io.kodama.platform.runtime;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/** What is too much for memory, for as long as this process needs it. */
public final class ScratchFile {

  private ScratchFile() {}

  /**
   * Gone from its folder once it is open: whatever ends this process, nothing of what people wrote
   * stays behind.
   */
  public static FileChannel open() throws IOException {
    return FileChannel.open(
        Files.createTempFile("kodama-scratch", ""),
        StandardOpenOption.READ,
        StandardOpenOption.WRITE,
        StandardOpenOption.DELETE_ON_CLOSE);
  }
}
