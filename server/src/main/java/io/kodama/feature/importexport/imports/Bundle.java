package io.kodama.feature.importexport.imports;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** A line-based export manifest and the files it references, in a zip archive or a directory. */
public interface Bundle extends AutoCloseable {

  /** Returns the file name of the manifest. */
  String name();

  InputStream lines() throws IOException;

  default Charset charset() {
    return StandardCharsets.UTF_8;
  }

  /** Reads the records of the manifest within the limits of {@link JsonRecords}. */
  default void records(Source.Sink sink, JsonRecords.Handler handler) throws IOException {
    JsonRecords.lines(
        new InputStreamReader(lines(), charset()), name(), Report.Kind.MESSAGES, sink, handler);
  }

  /**
   * Locates a file that the manifest references. Returns empty if the export does not include it.
   */
  Optional<String> find(String path);

  InputStream open(String found) throws IOException;

  @Override
  void close() throws IOException;

  /** Returns the candidate paths of a file. Some manifests omit the data directory. */
  private static Stream<String> names(String path) {
    return Stream.of(path, "data/" + path);
  }

  static boolean isLines(String file) {
    return file.endsWith(".jsonl");
  }

  /**
   * @param lines the name of the manifest in the archive
   */
  static Bundle in(Archive archive, String lines) {
    return new Bundle() {
      @Override
      public String name() {
        return lines;
      }

      @Override
      public InputStream lines() throws IOException {
        return archive.open(lines);
      }

      @Override
      public Optional<String> find(String path) {
        return names(Archive.normal(path)).filter(archive::has).findFirst();
      }

      @Override
      public InputStream open(String found) throws IOException {
        return archive.open(found);
      }

      @Override
      public void close() throws IOException {
        archive.close();
      }
    };
  }

  static Bundle at(Path lines) {
    return at(lines, StandardCharsets.UTF_8);
  }

  static Bundle at(Path lines, Charset charset) {
    Path folder = lines.toAbsolutePath().resolveSibling("").normalize();
    return new Bundle() {
      @Override
      public String name() {
        return String.valueOf(lines.getFileName());
      }

      @Override
      public InputStream lines() throws IOException {
        return Files.newInputStream(lines);
      }

      @Override
      public Charset charset() {
        return charset;
      }

      // Never resolves to a file outside the directory, whatever the manifest says.
      @Override
      public Optional<String> find(String path) {
        return names(path).filter(this::isInside).findFirst();
      }

      private boolean isInside(String path) {
        try {
          Path real = folder.resolve(path).toRealPath();
          return real.startsWith(folder.toRealPath()) && Files.isRegularFile(real);
        } catch (IOException | InvalidPathException e) {
          return false;
        }
      }

      @Override
      public InputStream open(String found) throws IOException {
        return Files.newInputStream(folder.resolve(found));
      }

      @Override
      public void close() {}
    };
  }
}
