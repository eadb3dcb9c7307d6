package io.kodama.app.backup;

import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.db.embedded.BaseBackup;
import io.kodama.platform.db.embedded.RunningPostgres;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.runtime.WritableDirectory;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a single-file backup of an embedded server: its database, signing keys and uploaded files.
 * The server can stay in use. {@link BackupRestorer} restores it.
 */
public final class BackupWriter {

  static final String DATABASE = "postgres/";
  static final String KEYS = "keys.json";
  static final String FILES = "files/";

  private static final Logger LOG = LoggerFactory.getLogger(BackupWriter.class);
  private static final int BUFFER_BYTES = 256 * 1024;

  /** What a backup includes. */
  enum Contents {
    ALL,
    /** Excludes uploaded files. */
    DATABASE
  }

  private BackupWriter() {}

  /**
   * Writes a full backup.
   *
   * @param config the configuration of an installation whose database is running
   * @param file replaced only once the new backup is complete
   * @return the uncompressed size in bytes
   */
  public static long write(Config config, Path file) throws StartupException {
    return write(config, file, Contents.ALL);
  }

  static long write(Config config, Path file, Contents contents) throws StartupException {
    if (config.composition() != Composition.EMBEDDED) {
      throw new StartupException(
          "This command backs up only an embedded server. For a cluster, see"
              + " docs/admin/backup.md.");
    }
    Path target = file.toAbsolutePath();
    Path tempFile = target.resolveSibling("." + target.getFileName() + ".unfinished");
    try {
      Files.deleteIfExists(tempFile);
      Files.createFile(
          tempFile,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      long bytes = writeArchive(config, tempFile, contents);
      try (FileChannel channel = FileChannel.open(tempFile, StandardOpenOption.WRITE)) {
        channel.force(true);
      }
      Files.move(
          tempFile, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
      return bytes;
    } catch (IOException e) {
      Path directory = target.resolveSibling("");
      String reason =
          WritableDirectory.findProblem(directory)
              .orElse(
                  Files.exists(directory)
                      ? StartupException.rootMessage(e)
                      : "the directory does not exist. Create it first.");
      throw new StartupException(
          "Failed to write the backup to %s: %s".formatted(target, reason), e);
    } finally {
      deleteIfExists(tempFile);
    }
  }

  private static void deleteIfExists(Path tempFile) {
    try {
      Files.deleteIfExists(tempFile);
    } catch (IOException e) {
      // On a read-only file system, deleting fails even though nothing was written.
      if (Files.exists(tempFile)) {
        LOG.warn("Failed to delete the temporary file {}: {}", tempFile, e.toString());
      }
    }
  }

  private static long writeArchive(Config config, Path file, Contents contents) throws IOException {
    Optional<RunningPostgres> running = RunningPostgres.find(config.dataDir());
    if (running.isEmpty()) {
      throw new IOException("the database stopped during the backup");
    }
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES);
        TarArchiveOutputStream tar = new TarArchiveOutputStream(new FastGzipOutputStream(out))) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
      tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
      BaseBackup.write(
          config.dataDir(),
          running.get(),
          (name, size, content) -> addEntry(tar, DATABASE + name, size, content));
      addFile(tar, KEYS, config.auth().keyFile());
      // A file is stored before a message refers to it, so every file referenced by the database
      // copy is included.
      if (config.filesDir().isPresent() && contents == Contents.ALL) {
        addFiles(tar, config.filesDir().get());
      }
      tar.finish();
      return tar.getBytesWritten();
    }
  }

  private static void addFiles(TarArchiveOutputStream tar, Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return;
    }
    try (DirectoryStream<Path> shards = Files.newDirectoryStream(folder, "[0-9a-f][0-9a-f]")) {
      for (Path shard : shards) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(shard)) {
          for (Path file : files) {
            addFile(tar, FILES + shard.getFileName() + "/" + file.getFileName(), file);
          }
        }
      }
    }
  }

  /** Skips a file that was deleted during the backup. */
  private static void addFile(TarArchiveOutputStream tar, String name, Path file)
      throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      addEntry(tar, name, Files.size(file), in);
    } catch (NoSuchFileException e) {
      return;
    }
  }

  private static void addEntry(
      TarArchiveOutputStream tar, String name, long size, InputStream content) throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(size);
    entry.setMode(name.endsWith("/") ? 0700 : 0600);
    tar.putArchiveEntry(entry);
    content.transferTo(tar);
    tar.closeArchiveEntry();
  }

  /**
   * Most of the data is already compressed, so a higher level would gain little and take most of
   * the time.
   */
  private static final class FastGzipOutputStream extends GZIPOutputStream {

    FastGzipOutputStream(OutputStream out) throws IOException {
      super(out, BUFFER_BYTES);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }
}
