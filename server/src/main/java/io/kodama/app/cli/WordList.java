package io.kodama.app.cli;

import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.runtime.StrictText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads and prints lists of words or phrases. Line breaks, commas, semicolons and tabs separate the
 * entries, unless they are quoted as in CSV.
 */
final class WordList {
  private static final int MAX_FILE_BYTES = 1 << 20;
  private static final String SEPARATORS = ",;\\t\\v、，；";

  /** A quoted entry (group 1) or a plain one. */
  private static final Pattern ENTRY =
      Pattern.compile(
          "\"((?:[^\"]++|\"\")*+)\"(?=\\h*(?:[%1$s]|$))|[^\\h%1$s][^%1$s]*".formatted(SEPARATORS));

  private static final Pattern NEEDS_QUOTES = Pattern.compile("[\"" + SEPARATORS + "]");

  /** Comment lines, code fences, Excel's separator hint and the end-of-file mark of DOS. */
  private static final Pattern IGNORED = Pattern.compile("(?m)^#+(?: .*)?$|^```.*$|^sep=.$|\\x1A");

  private WordList() {}

  static List<String> parse(String text) {
    return ENTRY
        .matcher(text)
        .results()
        .map(entry -> entry.group(1) == null ? entry.group() : entry.group(1).replace("\"\"", "\""))
        .map(word -> word.replaceAll("[\\h\\v]+", " ").strip())
        .filter(word -> !word.isEmpty())
        .distinct()
        .toList();
  }

  /** Returns one line that {@link #parse} reads. */
  static String format(List<String> words) {
    return words.stream()
        .map(
            word ->
                NEEDS_QUOTES.matcher(word).find() ? '"' + word.replace("\"", "\"\"") + '"' : word)
        .collect(Collectors.joining(","));
  }

  static List<String> read(Path file) throws StartupException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(MAX_FILE_BYTES + 1);
    } catch (IOException e) {
      throw new StartupException(
          "Cannot read " + file + ". Check that the file exists and is readable.", e);
    }
    if (bytes.length > MAX_FILE_BYTES) {
      throw new StartupException(file + " is too large for a word list. The limit is 1 MiB.");
    }
    String text;
    try {
      text = StrictText.decode(bytes).replace("\uFEFF", "");
    } catch (IllegalArgumentException e) {
      throw new StartupException(file + ": " + e.getMessage(), e);
    }
    String entries = IGNORED.matcher(text).replaceAll("");
    requireOneRowOrColumn(file, entries);
    List<String> words = parse(entries);
    if (words.isEmpty()) {
      throw new StartupException(
          file + " contains no words. To clear the list, set blocked-words= without a value.");
    }
    return words;
  }

  /** A table's other columns, such as remarks, would block ordinary words. */
  private static void requireOneRowOrColumn(Path file, String text) throws StartupException {
    List<Integer> counts = text.lines().map(line -> parse(line).size()).toList();
    int widest = counts.stream().max(Integer::compare).orElse(0);
    if (widest > 1 && counts.stream().filter(count -> count > 0).count() > 1) {
      throw new StartupException(
          "Line %d of %s has %d columns. Put one word or phrase on each line, in double quotes if it contains a comma."
              .formatted(counts.indexOf(widest) + 1, file, widest));
    }
  }
}
