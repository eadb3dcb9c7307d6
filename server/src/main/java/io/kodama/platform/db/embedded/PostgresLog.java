package io.kodama.platform.db.embedded;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What one run of a program of PostgreSQL has written to its log, which holds others' lines too.
 *
 * @param begin the length of the file when the run began
 */
record PostgresLog(Path file, long begin) {

  /** What is read of it at most: the reason stands at the beginning. */
  private static final int MOST = 256 * 1024;

  /** A line's severity and text, whatever stands before them. */
  private static final Pattern LINE =
      Pattern.compile("(?:.*? )?(FATAL|PANIC|ERROR|error|DETAIL|detail): +(.*)");

  /** The log of a run that begins now. */
  static PostgresLog of(Path file) throws IOException {
    return new PostgresLog(file, Files.exists(file) ? Files.size(file) : 0);
  }

  /** Why it ended: the first thing that was fatal, or else the last that was said. */
  String reason() {
    List<String> lines = lines();
    for (int i = 0; i < lines.size(); i++) {
      Matcher line = LINE.matcher(lines.get(i));
      if (line.matches() && !line.group(1).equalsIgnoreCase("detail")) {
        return line.group(2) + detail(lines, i + 1);
      }
    }
    return lines.isEmpty() ? "it says nothing" : lines.getLast();
  }

  /** Whether it ended because somebody else had taken its port. */
  boolean saysPortTaken() {
    return lines().stream().anyMatch(line -> line.contains("could not bind"));
  }

  private static String detail(List<String> lines, int next) {
    Matcher line = LINE.matcher(next < lines.size() ? lines.get(next) : "");
    return line.matches() && line.group(1).equalsIgnoreCase("detail")
        ? " (" + line.group(2).replaceFirst("\\.$", "") + ")"
        : "";
  }

  private List<String> lines() {
    try (SeekableByteChannel channel = Files.newByteChannel(file)) {
      byte[] written =
          Channels.newInputStream(channel.position(Math.min(begin, channel.size())))
              .readNBytes(MOST);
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
