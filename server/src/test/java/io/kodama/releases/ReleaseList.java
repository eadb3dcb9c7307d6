package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A list of public names that must stay compatible, each followed by indented lines that describe
 * it. Lines that start with {@code #} are comments. An intentional change is followed by its new
 * form and the reason:
 *
 * <pre>
 * default 0.0.0.0
 * now default 127.0.0.1
 * because …
 * </pre>
 */
public final class ReleaseList {

  private static final String INDENT = "  ";
  private static final String NOW = "now ";
  private static final String BECAUSE = "because ";

  /** Finds the incompatible changes of an entry. */
  @FunctionalInterface
  public interface Comparison {

    /**
     * @param name the name of the entry
     * @param then its lines at the time of the release
     * @param now its current lines
     * @return one description for each incompatibility
     */
    List<String> faults(String name, List<String> then, List<String> now);
  }

  /** Requires every released line to be present unchanged. */
  public static final Comparison SAME_LINES =
      (name, then, now) -> then.stream().filter(line -> !now.contains(line)).toList();

  private ReleaseList() {}

  /**
   * Fails with a list of everything that a release had and the current version lacks. Additions are
   * allowed. With {@code -Dkodama.release.write=N}, first writes the list of release N.
   */
  public static void assertKept(
      String file, SortedMap<String, List<String>> today, Comparison comparison) {
    Integer written = Integer.getInteger("kodama.release.write");
    if (written != null) {
      write(Release.of(written).folder().resolve(file), today);
    }
    for (Release release : Release.all()) {
      assertThat(faults(read(release.folder().resolve(file)), today, comparison))
          .as(
              "of %s, in %s, but not today (what changes on purpose gets its reason there: %s)",
              release, release.folder().resolve(file), "see the README beside the releases")
          .isEmpty();
    }
  }

  static List<String> faults(
      SortedMap<String, List<String>> then,
      SortedMap<String, List<String>> now,
      Comparison comparison) {
    List<String> faults = new ArrayList<>();
    then.forEach(
        (name, lines) -> {
          List<String> today = now.get(name);
          if (today == null) {
            faults.add(name + " is gone");
          } else {
            comparison.faults(name, lines, today).forEach(fault -> faults.add(name + ": " + fault));
          }
        });
    return faults;
  }

  static SortedMap<String, List<String>> read(Path file) {
    SortedMap<String, List<String>> entries = new TreeMap<>();
    List<String> below = new ArrayList<>();
    try {
      for (String line : Files.readAllLines(file)) {
        if (line.startsWith(INDENT)) {
          add(line.strip(), below);
        } else if (!line.isBlank() && !line.startsWith("#")) {
          below = new ArrayList<>();
          entries.put(line, below);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return entries;
  }

  private static void add(String line, List<String> below) {
    if (line.startsWith(NOW)) {
      below.set(
          below.size() - 1,
          line); // Keeps its prefix, and so matches no current line, until a reason follows.
    } else if (line.startsWith(BECAUSE)) {
      below.set(below.size() - 1, below.getLast().substring(NOW.length()));
    } else {
      below.add(line);
    }
  }

  private static void write(Path file, SortedMap<String, List<String>> entries) {
    StringBuilder text = new StringBuilder();
    entries.forEach(
        (name, lines) -> {
          text.append(name).append('\n');
          lines.forEach(line -> text.append(INDENT).append(line).append('\n'));
        });
    try {
      Files.createDirectories(file.getParent());
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
