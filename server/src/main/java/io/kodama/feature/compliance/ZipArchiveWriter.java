package io.kodama.feature.compliance;

import io.kodama.core.rest.ApiJson;
import io.kodama.core.store.Chunk;
import io.kodama.feature.attachments.AttachmentServices;
import io.kodama.model.Attachment;
import io.kodama.model.Message;
import io.kodama.platform.blob.Blob;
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
final class ZipArchiveWriter implements AutoCloseable {

  static final String CONTENT_TYPE = "application/zip";

  private static final byte[] ARRAY_START = "[\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] SEPARATOR = ",\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] ARRAY_END = "\n]\n".getBytes(StandardCharsets.US_ASCII);

  private final ZipOutputStream zip;
  private final Set<Attachment> files = new LinkedHashSet<>();
  private boolean first;

  ZipArchiveWriter(OutputStream out) {
    zip = new ZipOutputStream(out, StandardCharsets.UTF_8);
  }

  /** Adds an entry that contains one JSON value. */
  void add(String name, Object value) throws IOException {
    add(name, ApiJson.write(value));
  }

  void add(String name, byte[] bytes) throws IOException {
    zip.putNextEntry(new ZipEntry(name));
    zip.write(bytes);
    zip.closeEntry();
  }

  /** Writes the items of a list. */
  interface ListWriter {
    void write() throws IOException;
  }

  /**
   * Adds an entry that contains a JSON array, one item per line. The callback supplies the items
   * through {@link #writeItems}.
   */
  void addList(String name, ListWriter listWriter) throws IOException {
    zip.putNextEntry(new ZipEntry(name));
    zip.write(ARRAY_START);
    first = true;
    listWriter.write();
    zip.write(ARRAY_END);
    zip.closeEntry();
  }

  /** Writes all items of a paged list. */
  <T> void writeItems(LongFunction<Chunk<T>> read, Function<T, ?> view) throws IOException {
    Long next = DataExportStore.START;
    while (next != null) {
      Chunk<T> page = read.apply(next);
      for (T item : page.items()) {
        writeItem(view.apply(item));
      }
      next = page.next();
    }
  }

  void writeItem(Object item) throws IOException {
    if (!first) {
      zip.write(SEPARATOR);
    }
    first = false;
    zip.write(ApiJson.write(item));
  }

  /** Records the attachments of a message for {@link #addFiles}. */
  Message recordAttachments(Message message) {
    files.addAll(message.allFiles());
    return message;
  }

  /**
   * Adds the recorded attachments and {@code more} unchanged, each named after its id and file
   * name.
   */
  void addFiles(Collection<Attachment> additional, Optional<AttachmentServices.Storage> storage)
      throws IOException {
    files.addAll(additional);
    if (storage.isEmpty()) {
      return;
    }
    for (Attachment file : files) {
      Optional<Blob> source = storage.get().blobs().find(file.fileId());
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
