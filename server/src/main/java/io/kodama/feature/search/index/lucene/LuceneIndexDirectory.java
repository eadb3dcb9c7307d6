package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.IndexDirectory;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.platform.runtime.DiskSpace;
import io.kodama.platform.runtime.FileTree;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;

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

  /**
   * Format 4 has the text of files in the documents of their messages, and lacks joined spellings.
   * Format 3 lacks positions, threads and the text of files. Format 2 also lacks the tokens for
   * compounds and Arabic. Format 1 also lacks those for identifier parts and operators.
   */
  private static final int FORMAT = 5;

  /** Each earlier format has its own range of this many negative generation numbers. */
  private static final long FORMAT_RANGE = 1_000_000_000_000_000_000L;

  private final Path root;
  private final BooleanSupplier hasDiskSpace;

  public LuceneIndexDirectory(Path root) {
    this(root, DiskSpace.watchReserve(root));
  }

  /**
   * @param hasDiskSpace see {@link SearchIndex#hasDiskSpace}
   */
  public LuceneIndexDirectory(Path root, BooleanSupplier hasDiskSpace) {
    this.root = root;
    this.hasDiskSpace = hasDiskSpace;
  }

  @Override
  public List<Long> listGenerations() throws IOException {
    Files.createDirectories(root);
    List<Long> generations = new ArrayList<>();
    for (int format = 1; format <= FORMAT; format++) {
      for (long number : listGenerationNumbers(prefix(format))) {
        generations.add((format - FORMAT) * FORMAT_RANGE + number);
      }
    }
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
    try {
      return LuceneIndex.open(folder(generation), hasDiskSpace);
    } catch (IOException | RuntimeException e) {
      throw IndexVerifier.classify(folder(generation), e);
    }
  }

  @Override
  public void delete(long generation) throws IOException {
    FileTree.delete(folder(generation));
  }

  private Path folder(long generation) {
    long format = FORMAT + Math.floorDiv(generation, FORMAT_RANGE);
    return root.resolve(prefix(format) + Math.floorMod(generation, FORMAT_RANGE));
  }

  private static String prefix(long format) {
    return "lucene-" + format + "-";
  }
}
