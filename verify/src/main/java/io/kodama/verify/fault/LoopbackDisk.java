package io.kodama.verify.fault;

import io.kodama.local.LocalClusterException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A dedicated file system for the database, small enough to fill: a loop-mounted image file.
 * Requires root. Closing unmounts it and discards its contents.
 */
public final class LoopbackDisk implements AutoCloseable {

  private static final int BLOCK_SIZE = 1 << 20;

  private final Path mount;
  private final Path image;
  private boolean closed;

  private LoopbackDisk(Path mount, Path image) {
    this.mount = mount;
    this.image = image;
  }

  /**
   * Creates the file system and mounts it at the directory. Returns empty if the system does not
   * allow it.
   */
  public static Optional<LoopbackDisk> mount(Path mount, Path image, int megabytes) {
    try {
      Files.createDirectories(mount);
      Files.createDirectories(image.toAbsolutePath().getParent());
      boolean mounted =
          run("fallocate", "-l", megabytes + "M", image.toString())
              && run("mkfs.ext4", "-q", "-m", "0", image.toString())
              && run("mount", "-o", "loop", image.toString(), mount.toString());
      return mounted ? Optional.of(new LoopbackDisk(mount, image)) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static boolean run(String... command) throws IOException {
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      return process.waitFor(60, TimeUnit.SECONDS) && process.exitValue() == 0;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Writes until the disk is full. */
  void fill() {
    byte[] block = new byte[BLOCK_SIZE];
    try (OutputStream out = Files.newOutputStream(ballast())) {
      for (int size = BLOCK_SIZE; size >= 512; size /= 2) {
        fillWithBlocks(out, block, size);
      }
    } catch (IOException full) {
      // The last bytes could not be flushed, so the disk is full as intended.
      return;
    }
  }

  private static void fillWithBlocks(OutputStream out, byte[] block, int size) {
    try {
      while (true) {
        out.write(block, 0, size);
      }
    } catch (IOException full) {
      return; // A smaller block may still fit.
    }
  }

  void free() {
    try {
      Files.deleteIfExists(ballast());
    } catch (IOException e) {
      throw new LocalClusterException("Failed to delete the filler file", e);
    }
  }

  private Path ballast() {
    return mount.resolve("ballast");
  }

  /** Unmounts and deletes the image. Idempotent. */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    try {
      // Falls back to a lazy unmount if a process still has a file open. The file system is
      // released when the file is closed.
      if (!run("umount", mount.toString()) && !run("umount", "--lazy", mount.toString())) {
        throw new LocalClusterException("Failed to unmount the loopback disk " + mount);
      }
      Files.deleteIfExists(image);
    } catch (IOException e) {
      throw new LocalClusterException("Failed to remove the loopback disk " + mount, e);
    }
  }
}
