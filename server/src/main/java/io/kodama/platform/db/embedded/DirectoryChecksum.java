package io.kodama.platform.db.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/** A checksum of the names and contents of all files in a directory, stored in that directory. */
final class DirectoryChecksum {

  private static final String FILE = "checksum";

  private DirectoryChecksum() {}

  static void write(Path directory) throws IOException {
    Files.writeString(directory.resolve(FILE), compute(directory));
  }

  /** Returns false if the directory or any of its files is missing, unreadable or changed. */
  static boolean matches(Path directory) {
    try {
      return Files.readString(directory.resolve(FILE)).equals(compute(directory));
    } catch (IOException | UncheckedIOException e) {
      return false;
    }
  }

  /** Counts a symbolic link as its target, because a copy may have replaced it with that. */
  private static String compute(Path directory) throws IOException {
    Map<Path, Object> files = new TreeMap<>();
    Files.walkFileTree(
        directory,
        Set.of(FileVisitOption.FOLLOW_LINKS),
        Integer.MAX_VALUE,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (attributes.isRegularFile() && !file.endsWith(FILE)) {
              files.put(file, Objects.requireNonNullElse(attributes.fileKey(), file));
            }
            return FileVisitResult.CONTINUE;
          }
        });
    Map<Object, Long> byInode = new HashMap<>();
    ByteBuffer buffer = ByteBuffer.allocateDirect(128 << 10);
    CRC32C total = new CRC32C();
    files.forEach(
        (file, inode) -> {
          long content = byInode.computeIfAbsent(inode, _ -> checksum(file, buffer));
          total.update(
              (directory.relativize(file) + " " + content).getBytes(StandardCharsets.UTF_8));
        });
    return Long.toHexString(total.getValue());
  }

  private static long checksum(Path file, ByteBuffer buffer) {
    CRC32C checksum = new CRC32C();
    try (FileChannel channel = FileChannel.open(file)) {
      while (channel.read(buffer.clear()) >= 0) {
        checksum.update(buffer.flip());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return checksum.getValue();
  }
}
