package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.IndexDirectory;
import io.kodama.feature.search.index.SearchIndex;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.IndexFormatTooOldException;
import org.slf4j.LoggerFactory;

/** Stores each index in a subdirectory that is named after its format and generation. */
public final class LuceneIndexDirectory implements IndexDirectory {

  /**
   * Logs advice about JVM options at every start, so it is silenced. The field keeps the logger
   * from being garbage collected.
   */
  private static final Logger VECTORIZATION_LOGGER =
      Logger.getLogger("org.apache.lucene.internal.vectorization.VectorizationProvider");

  static {
    VECTORIZATION_LOGGER.setLevel(Level.SEVERE);
  }

  private static final String FORMAT_PREFIX = "lucene-2-";

  /** The same format without tokens for identifier parts and operators. */
  private static final String PREVIOUS_FORMAT_PREFIX = "lucene-1-";

  private final Path root;

  public LuceneIndexDirectory(Path root) {
    this.root = root;
  }

  @Override
  public List<Long> listGenerations() throws IOException {
    Files.createDirectories(root);
    List<Long> generations = new ArrayList<>(listGenerationNumbers(FORMAT_PREFIX));
    listGenerationNumbers(PREVIOUS_FORMAT_PREFIX)
        .forEach(number -> generations.add(Long.MIN_VALUE + number));
    generations.sort(null);
    return generations;
  }

  private List<Long> listGenerationNumbers(String prefix) throws IOException {
    List<Long> numbers = new ArrayList<>();
    try (DirectoryStream<Path> folders = Files.newDirectoryStream(root, prefix + "*")) {
      for (Path folder : folders) {
        String number = folder.getFileName().toString().substring(prefix.length());
        if (number.matches("\\d{1,18}")) {
          numbers.add(Long.valueOf(number));
        }
      }
    }
    return numbers;
  }

  @Override
  public SearchIndex open(long generation) throws IOException {
    Path folder = Files.createDirectories(folder(generation));
    try {
      return LuceneIndex.open(folder);
    } catch (CorruptIndexException
        | IndexFormatTooOldException
        | EOFException
        | FileNotFoundException
        | NoSuchFileException e) {
      LoggerFactory.getLogger(LuceneIndexDirectory.class)
          .warn("Rebuilding the damaged search index in {}: {}", folder, e.getMessage());
      delete(generation);
      return LuceneIndex.open(folder);
    }
  }

  @Override
  public void delete(long generation) throws IOException {
    Path folder = folder(generation);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      for (Path file : files) {
        Files.delete(file);
      }
    }
    Files.delete(folder);
  }

  private Path folder(long generation) {
    return root.resolve(
        generation < 0
            ? PREVIOUS_FORMAT_PREFIX + (generation - Long.MIN_VALUE)
            : FORMAT_PREFIX + generation);
  }
}
