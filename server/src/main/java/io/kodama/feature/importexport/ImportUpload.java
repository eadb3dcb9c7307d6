package io.kodama.feature.importexport;

import io.kodama.feature.importexport.ImportExportService.NoSpaceException;
import io.kodama.platform.runtime.ScratchFolder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/** An uploaded export in a dedicated temporary directory. Closing deletes it. */
record ImportUpload(ScratchFolder folder, Path file) implements AutoCloseable {

  /** Space that is kept free, because the database may be on the same disk. */
  static final long RESERVE_BYTES = 64L << 20;

  private static final int CHECK_EVERY_BYTES = 8 << 20;

  /** The limit of common file systems. */
  private static final int MAX_NAME_BYTES = 255;

  /**
   * Stores an upload of any size that fits on the disk.
   *
   * @param declaredBytes the announced size, or -1
   * @param freeBytes returns the free space in {@code directory}
   * @throws NoSpaceException before the upload would use the last {@link #RESERVE_BYTES}
   */
  static ImportUpload receive(
      InputStream body, long declaredBytes, String name, Path directory, LongSupplier freeBytes)
      throws IOException {
    requireSpace(Math.max(0, declaredBytes), freeBytes);
    ScratchFolder folder = ScratchFolder.create(directory);
    try {
      Path file = resolve(folder.path(), name);
      try (OutputStream out = Files.newOutputStream(file)) {
        byte[] buffer = new byte[64 << 10];
        int unchecked = 0;
        for (int count; (count = body.read(buffer)) >= 0; ) {
          out.write(buffer, 0, count);
          unchecked += count;
          if (unchecked >= CHECK_EVERY_BYTES) {
            unchecked = 0;
            requireSpace(0, freeBytes);
          }
        }
      }
      return new ImportUpload(folder, file);
    } catch (IOException | RuntimeException e) {
      folder.close();
      throw e;
    }
  }

  private static void requireSpace(long bytes, LongSupplier freeBytes) throws NoSpaceException {
    if (bytes > freeBytes.getAsLong() - RESERVE_BYTES) {
      throw new NoSpaceException();
    }
  }

  private static Path resolve(Path folder, String name) {
    String safe = fileName(name);
    try {
      return folder.resolve(safe);
    } catch (InvalidPathException e) {
      // The locale of this process cannot encode the name.
      return folder.resolve(safe.replaceAll("\\P{ASCII}", "_"));
    }
  }

  /**
   * Returns a valid file name. A name that is too long loses its middle and keeps its extension.
   */
  static String fileName(String name) {
    StringBuilder safe =
        new StringBuilder(
            name.replaceAll("[^\\p{L}\\p{N}._ -]", "_").replaceAll("^[. ]*$", "export"));
    while (safe.toString().getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
      int middle = safe.offsetByCodePoints(0, safe.codePointCount(0, safe.length()) / 2);
      safe.delete(middle, safe.offsetByCodePoints(middle, 1));
    }
    return safe.toString();
  }

  @Override
  public void close() {
    folder.close();
  }
}
