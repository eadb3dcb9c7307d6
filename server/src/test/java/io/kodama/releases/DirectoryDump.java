package io.kodama.releases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.stream.Stream;

/** A directory tree as text: one line per file, with its relative path and its Base64 content. */
public final class DirectoryDump {

  private DirectoryDump() {}

  /** Returns the files below {@code folder}, with paths relative to {@code root}. */
  static String read(Path root, Path folder) throws IOException {
    StringBuilder text = new StringBuilder();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        String content = Base64.getEncoder().encodeToString(Files.readAllBytes(file));
        text.append(root.relativize(file)).append(' ').append(content).append('\n');
      }
    }
    return text.toString();
  }

  /** Creates the files below {@code root}. */
  public static void write(Path root, String text) throws IOException {
    for (String line : text.lines().toList()) {
      String[] parts = line.split(" ", 2);
      Path file = root.resolve(parts[0]);
      Files.createDirectories(file.getParent());
      Files.write(file, Base64.getDecoder().decode(parts[1]));
    }
  }
}
