package io.kodama.model.summary;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The texts that every renderer must show unchanged. */
public final class LiteralTexts {

  private LiteralTexts() {}

  public static List<String> all() throws IOException {
    return Files.readAllLines(Path.of("../docs/wire/as-typed.txt")).stream()
        .filter(line -> !line.isEmpty() && !line.startsWith("== "))
        .toList();
  }

  /** Returns what a notification shows for a text. */
  public static String summaryOf(String markdown) {
    return PlainText.of(markdown, List.of(), Map.of());
  }
}
