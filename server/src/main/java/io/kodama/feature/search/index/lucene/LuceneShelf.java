package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.IndexShelf;
import io.kodama.feature.search.index.SearchIndex;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Stores each index in a subdirectory that is named after its format and generation. */
public final class LuceneShelf implements IndexShelf {

  /**
   * Logs advice about JVM options at every start, so it is silenced. The field keeps the logger
   * from being garbage collected.
   */
  private static final Logger ADVICE =
      Logger.getLogger("org.apache.lucene.internal.vectorization.VectorizationProvider");

  static {
    ADVICE.setLevel(Level.SEVERE);
  }

  private static final String FORM = "lucene-2-";

  /** The same format without tokens for identifier parts and operators. */
  private static final String PREVIOUS_FORM = "lucene-1-";

  private final Path home;

  public LuceneShelf(Path home) {
    this.home = home;
  }

  @Override
  public List<Long> editions() throws IOException {
    Files.createDirectories(home);
    List<Long> editions = new ArrayList<>(numbers(FORM));
    numbers(PREVIOUS_FORM).forEach(number -> editions.add(Long.MIN_VALUE + number));
    editions.sort(null);
    return editions;
  }

  private List<Long> numbers(String form) throws IOException {
    List<Long> numbers = new ArrayList<>();
    try (DirectoryStream<Path> folders = Files.newDirectoryStream(home, form + "*")) {
      for (Path folder : folders) {
        String number = folder.getFileName().toString().substring(form.length());
        if (number.matches("\\d{1,18}")) {
          numbers.add(Long.valueOf(number));
        }
      }
    }
    return numbers;
  }

  @Override
  public SearchIndex open(long edition) throws IOException {
    return LuceneIndex.open(folder(edition));
  }

  @Override
  public void remove(long edition) throws IOException {
    Path folder = folder(edition);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      for (Path file : files) {
        Files.delete(file);
      }
    }
    Files.delete(folder);
  }

  private Path folder(long edition) {
    return home.resolve(edition < 0 ? PREVIOUS_FORM + (edition - Long.MIN_VALUE) : FORM + edition);
  }
}
