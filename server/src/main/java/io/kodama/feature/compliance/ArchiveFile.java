package io.kodama.feature.compliance;

import io.kodama.core.rest.Json;
import io.kodama.feature.attachments.FilePorts;
import io.kodama.feature.compliance.ArchiveStore.Piece;
import io.kodama.model.Attachment;
import io.kodama.model.Message;
import io.kodama.platform.blob.Source;
import io.kodama.platform.media.FileName;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Streams a ZIP archive of JSON files. Only one page of a list is in memory at a time. User text is
 * always written as escaped JSON strings.
 */
final class ArchiveFile implements AutoCloseable {

  static final String CONTENT_TYPE = "application/zip";

  private static final byte[] BEGIN = "[\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] BETWEEN = ",\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] END = "\n]\n".getBytes(StandardCharsets.US_ASCII);

  private final ZipOutputStream zip;
  private final Set<Attachment> files = new LinkedHashSet<>();
  private boolean first;

  ArchiveFile(OutputStream out) {
    zip = new ZipOutputStream(out, StandardCharsets.UTF_8);
  }

  /** Adds an entry that contains one JSON value. */
  void add(String name, Object value) throws IOException {
    add(name, Json.write(value));
  }

  void add(String name, byte[] bytes) throws IOException {
    zip.putNextEntry(new ZipEntry(name));
    zip.write(bytes);
    zip.closeEntry();
  }

  /** Writes the items of a list. */
  interface Filling {
    void fill() throws IOException;
  }

  /**
   * Adds an entry that contains a JSON array, one item per line. The callback supplies the items
   * through {@link #items}.
   */
  void addList(String name, Filling filling) throws IOException {
    zip.putNextEntry(new ZipEntry(name));
    zip.write(BEGIN);
    first = true;
    filling.fill();
    zip.write(END);
    zip.closeEntry();
  }

  /** Writes all items of a paged list. */
  <T> void items(LongFunction<Piece<T>> read, Function<T, ?> view) throws IOException {
    Long next = ArchiveStore.START;
    while (next != null) {
      Piece<T> piece = read.apply(next);
      for (T item : piece.items()) {
        item(view.apply(item));
      }
      next = piece.next();
    }
  }

  void item(Object item) throws IOException {
    if (!first) {
      zip.write(BETWEEN);
    }
    first = false;
    zip.write(Json.write(item));
  }

  /** Records the attachments of a message for {@link #addFiles}. */
  Message withFiles(Message message) {
    files.addAll(message.files());
    return message;
  }

  /**
   * Adds the recorded attachments and {@code more} unchanged, each named after its id and file
   * name.
   */
  void addFiles(Collection<Attachment> more, Optional<FilePorts.Kept> kept) throws IOException {
    files.addAll(more);
    if (kept.isEmpty()) {
      return;
    }
    for (Attachment file : files) {
      Optional<Source> source = kept.get().vault().find(file.fileId());
      if (source.isPresent()) {
        String name = FileName.forArchive(file.fileId() + " " + file.name());
        zip.putNextEntry(new ZipEntry("files/" + name));
        try (InputStream in = source.get().read(0, source.get().size())) {
          in.transferTo(zip);
        }
        zip.closeEntry();
      }
    }
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
