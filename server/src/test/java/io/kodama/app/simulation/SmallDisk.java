package io.kodama.app.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.kodama.platform.runtime.DiskSpace;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A tmpfs whose free space a test controls. It uses only as much memory as its files. */
final class SmallDisk implements AutoCloseable {

  private static final long SIZE = 4L << 30;

  private final Path path;

  /** Unmounts the disk when its input closes, which also happens if this JVM is killed. */
  private final Process cleanup;

  SmallDisk(Path emptyDirectory) throws IOException {
    path = emptyDirectory;
    run("mount", "-t", "tmpfs", "-o", "size=" + SIZE, "tmpfs", path.toString());
    cleanup =
        new ProcessBuilder(
                "sh",
                "-c",
                "trap '' INT TERM HUP; read -r _; umount --lazy \"$0\"",
                path.toString())
            .start();
  }

  /** Copies a directory to this disk with its owners and permissions, and returns the copy. */
  Path copy(Path directory) throws IOException {
    run("cp", "-a", directory.toString(), path.toString());
    return path.resolve(directory.getFileName());
  }

  /** Shrinks the disk until little space is free. */
  void leaveFree(long bytes) throws IOException {
    DiskSpace space = DiskSpace.of(path);
    resize(space.totalBytes() - space.freeBytes() + bytes);
  }

  /** Uses up the remaining space, so that writes fail. */
  void fill() throws IOException {
    try (OutputStream filler = Files.newOutputStream(path.resolve("filler"));
        InputStream zeros = Files.newInputStream(Path.of("/dev/zero"))) {
      assertThatIOException().isThrownBy(() -> zeros.transferTo(filler));
    }
  }

  void enlarge() throws IOException {
    resize(SIZE);
  }

  private void resize(long bytes) throws IOException {
    run("mount", "-o", "remount,size=" + bytes, path.toString());
  }

  private static void run(String... command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.onExit().join().exitValue()).as(output).isZero();
  }

  @Override
  public void close() throws IOException {
    cleanup.getOutputStream().close();
    cleanup.onExit().join();
  }
}
