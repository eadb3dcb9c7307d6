package io.kodama.feature.compliance;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.store.Chunk;
import io.kodama.feature.attachments.AttachmentServices;
import io.kodama.feature.attachments.Transcript;
import io.kodama.feature.attachments.TranscriptStore;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.platform.blob.Blob;
import io.kodama.platform.media.FileName;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.zip.ZipEntry;

/**
 * Streams a ZIP archive of JSON files. Only one page of a list is in memory at a time. User text is
 * always written as escaped JSON strings.
 */
final class ZipArchiveWriter implements AutoCloseable {

  static final String CONTENT_TYPE = "application/zip";

  private static final byte[] ARRAY_START = "[\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] SEPARATOR = ",\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] ARRAY_END = "\n]\n".getBytes(StandardCharsets.US_ASCII);

  private final AbortableZipStream zip;
  private final Map<FileId, Attachment> files = new LinkedHashMap<>();
  private final List<String> blocked = new ArrayList<>();
  private boolean first;

  ZipArchiveWriter(OutputStream out) {
    zip = new AbortableZipStream(out);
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

  /** Lists an entry that is omitted because it did not pass the virus scan. */
  void addBlocked(String name) {
    blocked.add(name);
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

  <T> void addList(String name, LongFunction<Chunk<T>> read, Function<T, ?> view)
      throws IOException {
    addList(name, () -> writeItems(read, view));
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

  /** Records the attachments of a message for {@link #finish}. */
  Message recordAttachments(Message message) {
    message.allFiles().forEach(this::recordAttachment);
    return message;
  }

  Attachment recordAttachment(Attachment file) {
    files.put(file.fileId(), file);
    return file;
  }

  /**
   * Adds the recorded attachments, each named after its id and file name, and their transcripts.
   * Completes the archive.
   */
  void finish(Optional<AttachmentServices.Storage> storage, TranscriptStore transcripts)
      throws IOException {
    if (files.values().stream().anyMatch(Attachment::isVoiceMessage)) {
      addList("transcripts.json", () -> writeTranscripts(transcripts));
    }
    if (storage.isPresent()) {
      addFiles(storage.get());
    }
    if (!blocked.isEmpty()) {
      add("blocked-files.json", blocked);
    }
    zip.close();
  }

  record FileTranscript(FileId fileId, @JsonUnwrapped Transcript transcript) {}

  private void writeTranscripts(TranscriptStore transcripts) throws IOException {
    for (Attachment file : files.values()) {
      Optional<Transcript> transcript = transcripts.find(file);
      if (transcript.isPresent()) {
        writeItem(new FileTranscript(file.fileId(), transcript.get()));
      }
    }
  }

  private void addFiles(AttachmentServices.Storage storage) throws IOException {
    for (Attachment file : files.values()) {
      Optional<Blob> source = storage.blobs().find(file.fileId());
      if (source.isPresent()) {
        String name = FileName.forArchive(file.fileId() + " " + file.name());
        if (!storage.scanner().isExportable(file.fileId(), source.get())) {
          addBlocked("files/" + name);
          continue;
        }
        zip.putNextEntry(new ZipEntry("files/" + name));
        try (InputStream in = source.get().read(0, source.get().size())) {
          in.transferTo(zip);
        }
        zip.closeEntry();
      }
    }
  }

  /** Writes no central directory, so that a failed download never looks complete. */
  @Override
  public void close() {
    zip.release();
  }
}
