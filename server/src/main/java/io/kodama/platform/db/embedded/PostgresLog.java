package io.kodama.platform.db.embedded;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * The lines that one run of a PostgreSQL program wrote to a log file that other runs share.
 *
 * @param startOffset the length of the file when the run started
 */
record PostgresLog(Path file, long startOffset) {

  /** The maximum number of bytes to read. The cause of a failure is near the start. */
  private static final int MAX_BYTES = 256 * 1024;

  /** Captures a line's severity and text, after any prefix. */
  private static final Pattern LINE =
      Pattern.compile("(?:.*? )?(FATAL|PANIC|ERROR|error|DETAIL|detail): +(.*)");

  private static final long ROTATION_BYTES = 16L << 20;

  /**
   * Moves the content of a large log to {@code FILE.1}. Copies and truncates, because PostgreSQL
   * keeps the file open.
   */
  static void rotate(Path file) throws IOException {
    if (file.toFile().length() > ROTATION_BYTES) {
      try {
        Files.copy(file, Path.of(file + ".1"), StandardCopyOption.REPLACE_EXISTING);
      } catch (IOException e) {
        LoggerFactory.getLogger(PostgresLog.class)
            .warn("Discarding {}, because it cannot be copied: {}", file, e.toString());
      }
      Files.write(file, new byte[0]);
    }
  }

  /** Returns the log of a run that starts now. */
  static PostgresLog of(Path file) throws IOException {
    return new PostgresLog(file, Files.exists(file) ? Files.size(file) : 0);
  }

  /** Returns the reason for the exit: the first error, or otherwise the last line. */
  String failureReason() {
    List<String> lines = lines();
    for (int i = 0; i < lines.size(); i++) {
      Matcher line = LINE.matcher(lines.get(i));
      if (line.matches() && !line.group(1).equalsIgnoreCase("detail")) {
        return line.group(2) + detail(lines, i + 1);
      }
    }
    return lines.isEmpty() ? "its log is empty" : lines.getLast();
  }

  /** Returns whether the program exited because its port was in use. */
  boolean reportsPortInUse() {
    return lines().stream().anyMatch(line -> line.contains("could not bind"));
  }

  private static String detail(List<String> lines, int next) {
    Matcher line = LINE.matcher(next < lines.size() ? lines.get(next) : "");
    return line.matches() && line.group(1).equalsIgnoreCase("detail")
        ? " (" + line.group(2).replaceFirst("\\.$", "") + ")"
        : "";
  }

  List<String> lines() {
    try (SeekableByteChannel channel = Files.newByteChannel(file)) {
      byte[] written =
          Channels.newInputStream(channel.position(Math.min(startOffset, channel.size())))
              .readNBytes(MAX_BYTES);
      return new String(written, StandardCharsets.UTF_8)
          .lines()
          .map(String::strip)
          .filter(line -> !line.isEmpty())
          .toList();
    } catch (IOException e) {
      return List.of("its log " + file + " cannot be read");
    }
  }
}
