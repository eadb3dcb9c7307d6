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
public interface ImportBundle extends AutoCloseable {

  /** Returns the file name of the manifest. */
  String name();

  InputStream openManifest() throws IOException;

  default Charset charset() {
    return StandardCharsets.UTF_8;
  }

  /** Reads the records of the manifest within the limits of {@link JsonRecords}. */
  default void readRecords(ImportSource.Sink sink, JsonRecords.Handler handler) throws IOException {
    JsonRecords.readLines(
        new InputStreamReader(openManifest(), charset()),
        name(),
        ImportReport.Kind.MESSAGES,
        sink,
        handler);
  }

  /**
   * Locates a file that the manifest references. Returns empty if the export does not include it.
   */
  Optional<String> find(String path);

  InputStream open(String found) throws IOException;

  @Override
  void close() throws IOException;

  /** Returns the candidate paths of a file. Some manifests omit the data directory. */
  private static Stream<String> candidatePaths(String path) {
    return Stream.of(path, "data/" + path);
  }

  /**
   * @param manifest the name of the manifest in the archive
   */
  static ImportBundle ofArchive(ImportArchive archive, String manifest) {
    return new ImportBundle() {
      @Override
      public String name() {
        return manifest;
      }

      @Override
      public InputStream openManifest() throws IOException {
        return archive.open(manifest);
      }

      @Override
      public Optional<String> find(String path) {
        return candidatePaths(ImportArchive.normalize(path)).filter(archive::has).findFirst();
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

  static ImportBundle ofFile(Path manifest, Charset charset) {
    Path folder = manifest.toAbsolutePath().resolveSibling("").normalize();
    return new ImportBundle() {
      @Override
      public String name() {
        return String.valueOf(manifest.getFileName());
      }

      @Override
      public InputStream openManifest() throws IOException {
        return Files.newInputStream(manifest);
      }

      @Override
      public Charset charset() {
        return charset;
      }

      // Never resolves to a file outside the directory, whatever the manifest says.
      @Override
      public Optional<String> find(String path) {
        return candidatePaths(path).filter(this::isInside).findFirst();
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
