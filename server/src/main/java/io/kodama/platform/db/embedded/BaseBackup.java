package io.kodama.platform.db.embedded;

import io.kodama.platform.db.Sql;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Takes a base backup of a running embedded PostgreSQL, as described in "Making a base backup using
 * the low level API" in its manual. It copies the files while they change, together with the WAL
 * from which the first start of the copy recovers a consistent state. It needs no PostgreSQL client
 * tools.
 */
public final class BaseBackup {

  /** The destination of a backup. */
  public interface Target {

    /**
     * Adds an entry.
     *
     * @param name a path with slashes, which ends in a slash for a directory
     * @param size the number of bytes in the content
     */
    void add(String name, long size, InputStream content) throws IOException;
  }

  /** Directories whose content matters only to the running server or is copied at the end. */
  private static final Set<String> SKIPPED_DIRECTORIES =
      Set.of(
          "pg_dynshmem",
          "pg_notify",
          "pg_replslot",
          "pg_serial",
          "pg_snapshots",
          "pg_stat_tmp",
          "pg_subtrans",
          "pg_wal");

  private static final Pattern SKIPPED_FILES =
      Pattern.compile("postmaster\\..*|backup_label.*|pg_internal\\.init.*|pgsql_tmp.*");

  /** Read first at startup, so it is copied last. */
  private static final String CONTROL_FILE = "global/pg_control";

  private static final Pattern FIRST_WAL_FILE =
      Pattern.compile("START WAL LOCATION: .* \\(file (\\w+)\\)");

  private static final Sql RETAIN_WAL = Sql.of("retain_wal");
  private static final Sql START_BACKUP = Sql.of("start_backup");
  private static final Sql STOP_BACKUP = Sql.of("stop_backup");

  private final Path data;
  private final Target target;

  private BaseBackup(Path data, Target target) {
    this.data = data;
    this.target = target;
  }

  /**
   * Writes {@code data/…}, the files next to it and the PostgreSQL binaries. The binaries are
   * included because a later release may ship a PostgreSQL that cannot read the data.
   *
   * @param dataFolder a data directory whose database is running
   */
  public static void write(Path dataFolder, RunningPostgres running, Target target)
      throws IOException {
    Path postgres = dataFolder.resolve("postgres");
    BaseBackup copy = new BaseBackup(postgres.resolve("data"), target);
    try (Connection connection =
        DriverManager.getConnection(running.jdbcUrl(), running.user(), running.password())) {
      RETAIN_WAL.on(connection).run();
      START_BACKUP.on(connection).run();
      copy.copyDirectory(copy.data);
      copy.copyFile(CONTROL_FILE);
      copy.finish(connection);
    } catch (SQLException e) {
      throw new IOException("the base backup of the database failed: " + e.getMessage(), e);
    }
    byte[] password = running.password().getBytes(StandardCharsets.UTF_8);
    target.add("password", password.length, new ByteArrayInputStream(password));
    target.add("initialised", 0, InputStream.nullInputStream());
    try (InputStream binaries = PostgresBinaries.openArchive()) {
      target.add(PostgresBinaries.ARCHIVE, binaries.available(), binaries);
    }
  }

  private void copyDirectory(Path folder) throws IOException {
    String name = relativeName(folder);
    target.add("data/" + (name.isEmpty() ? "" : name + "/"), 0, InputStream.nullInputStream());
    if (SKIPPED_DIRECTORIES.contains(name)) {
      return;
    }
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
      for (Path entry : entries) {
        if (Files.isDirectory(entry)) {
          copyDirectory(entry);
        } else if (!SKIPPED_FILES.matcher(entry.getFileName().toString()).matches()
            && !relativeName(entry).equals(CONTROL_FILE)) {
          copyFile(relativeName(entry));
        }
      }
    } catch (NoSuchFileException e) {
      // A table or database was dropped during the backup. The WAL records that too.
      return;
    }
  }

  private String relativeName(Path path) {
    return data.relativize(path).toString().replace('\\', '/');
  }

  /** Copies a file with the length that it had when opened. WAL replay repairs torn pages. */
  private void copyFile(String name) throws IOException {
    Path file = data.resolve(name);
    try (InputStream in = Files.newInputStream(file)) {
      long size = Files.size(file);
      target.add("data/" + name, size, new PaddedInputStream(in, size));
    } catch (NoSuchFileException e) {
      return; // deleted during the backup; the WAL records that too
    }
  }

  /**
   * The result of stopping the backup.
   *
   * @param label the backup label, which records where the WAL starts
   * @param last the last WAL file
   */
  private record StopResult(String label, String last) {}

  private void finish(Connection connection) throws SQLException, IOException {
    StopResult end =
        STOP_BACKUP
            .on(connection)
            .single(row -> new StopResult(row.getString(1), row.getString(2)));
    String label = end.label();
    String last = end.last();
    Matcher first = FIRST_WAL_FILE.matcher(label);
    if (!first.find()) {
      throw new IOException("the backup label has no WAL start position: " + label);
    }
    List<String> walFiles;
    try (Stream<Path> files = Files.list(data.resolve("pg_wal"))) {
      walFiles =
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> name.matches("[0-9A-F]{24}"))
              .filter(name -> name.compareTo(first.group(1)) >= 0 && name.compareTo(last) <= 0)
              .sorted()
              .toList();
    }
    for (String name : walFiles) {
      copyFile("pg_wal/" + name);
    }
    byte[] text = label.getBytes(StandardCharsets.UTF_8);
    target.add("data/backup_label", text.length, new ByteArrayInputStream(text));
  }

  /** Returns exactly the given number of bytes, padded with zeros if the file has shrunk. */
  private static final class PaddedInputStream extends InputStream {

    private final InputStream in;
    private long remaining;

    PaddedInputStream(InputStream in, long size) {
      this.in = in;
      this.remaining = size;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      if (remaining == 0) {
        return length == 0 ? 0 : -1;
      }
      int count = (int) Math.min(length, remaining);
      int read = in.readNBytes(bytes, offset, count);
      Arrays.fill(bytes, offset + read, offset + count, (byte) 0);
      remaining -= count;
      return count;
    }
  }
}
