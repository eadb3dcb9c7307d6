package io.kodama.feature.importexport.exports;

import io.kodama.feature.attachments.StoredFileScanner;
import io.kodama.feature.attachments.Transcript;
import io.kodama.feature.attachments.TranscriptStore;
import io.kodama.feature.compliance.AbortableZipStream;
import io.kodama.feature.emoji.CustomEmojiStore;
import io.kodama.feature.emoji.CustomEmojiStore.Emoji;
import io.kodama.feature.emoji.CustomEmojiStore.Image;
import io.kodama.model.Attachment;
import io.kodama.platform.blob.Blob;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.media.FileName;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import org.jspecify.annotations.Nullable;

/**
 * The ZIP archive of an export. Attachments and images are written last, because Mattermost treats
 * the first {@code .jsonl} entry as the manifest. Not thread-safe.
 */
final class ExportArchive implements AutoCloseable {

  /** Lists what the export omits. Only present if it omits something. */
  static final String REPORT_ENTRY = "omitted.txt";

  /** At the default of 6, compression takes as long as the rest of an export. */
  private static final int COMPRESSION_LEVEL = 3;

  /** Opens the content of an entry. Returns empty if the content no longer exists. */
  interface Content {
    Optional<InputStream> open() throws IOException;
  }

  private final AbortableZipStream zip;
  private final @Nullable BlobStore blobStore;
  private final StoredFileScanner scanner;
  private final CustomEmojiStore emoji;
  private final TranscriptStore transcripts;
  private final String folder;
  private final ExportOmissions omissions;
  private final Map<String, Content> images = new LinkedHashMap<>();
  private final Map<String, Content> attachments = new LinkedHashMap<>();

  /**
   * @param folder the directory for attachments and images, ending in a slash
   */
  ExportArchive(
      OutputStream out, ExportDependencies ports, String folder, ExportOmissions omissions) {
    this.zip = new AbortableZipStream(new BufferedOutputStream(out));
    zip.setLevel(COMPRESSION_LEVEL);
    this.blobStore = ports.blobStore();
    this.scanner = ports.scanner();
    this.emoji = ports.emoji();
    this.transcripts = new TranscriptStore(ports.exports().database());
    this.folder = folder;
    this.omissions = omissions;
  }

  /** Starts an entry. The stream is valid until the next entry starts, and must not be closed. */
  OutputStream startEntry(String name) throws IOException {
    zip.putNextEntry(new ZipEntry(name));
    return zip;
  }

  void add(String name, String text) throws IOException {
    startEntry(name).write(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Schedules an image below the directory for attachments, and returns its path in the zip. */
  String schedule(String name, Content content) {
    images.put(folder + name, content);
    return folder + name;
  }

  /** Schedules the image of a custom emoji. Returns its path, or empty if it was removed. */
  Optional<String> scheduleEmoji(Emoji one) {
    return emoji
        .findImage(one.pictureId())
        .map(image -> image.contentType().replaceFirst(".*/", ""))
        .map(
            type ->
                schedule(
                    "emoji/" + one.name() + "." + type,
                    () -> emoji.findImage(one.pictureId()).map(ExportArchive::stream)));
  }

  private static InputStream stream(Image image) {
    byte[] bytes = new byte[image.bytes().remaining()];
    image.bytes().duplicate().get(bytes);
    return new ByteArrayInputStream(bytes);
  }

  /** Schedules an attachment. Returns its path, or empty if it is missing or blocked. */
  Optional<String> scheduleAttachment(Attachment file) throws IOException {
    String name = file.fileId() + "/" + FileName.forArchive(file.name());
    Optional<Blob> source = blobStore == null ? Optional.empty() : blobStore.find(file.fileId());
    if (source.isEmpty()) {
      omissions.add(ExportOmissions.Reason.FILE_MISSING, name);
      return Optional.empty();
    }
    if (!scanner.isExportable(file.fileId(), source.get())) {
      omissions.add(ExportOmissions.Reason.FILE_BLOCKED, name);
      return Optional.empty();
    }
    attachments.put(folder + name, () -> open(file));
    return Optional.of(folder + name);
  }

  Optional<Transcript> findTranscript(Attachment file) {
    return transcripts.find(file);
  }

  private Optional<InputStream> open(Attachment file) throws IOException {
    Optional<Blob> source = blobStore == null ? Optional.empty() : blobStore.find(file.fileId());
    return source.isEmpty()
        ? Optional.empty()
        : Optional.of(source.get().read(0, source.get().size()));
  }

  private void writeImage(String path, Content content) throws IOException {
    try (InputStream in = content.open().orElse(null)) {
      byte[] image = in == null ? null : in.readAllBytes();
      if (image == null) {
        omissions.add(ExportOmissions.Reason.FILE_MISSING, path);
      } else if (scanner.policy().isExportable(image)) {
        startEntry(path).write(image);
      } else {
        omissions.add(ExportOmissions.Reason.FILE_BLOCKED, path);
      }
    }
  }

  /** Writes the scheduled entries and the archive's central directory, then closes the stream. */
  void finish() throws IOException {
    for (Map.Entry<String, Content> entry : images.entrySet()) {
      writeImage(entry.getKey(), entry.getValue());
    }
    for (Map.Entry<String, Content> entry : attachments.entrySet()) {
      try (InputStream bytes = entry.getValue().open().orElse(null)) {
        if (bytes == null) {
          omissions.add(ExportOmissions.Reason.FILE_MISSING, entry.getKey());
        } else {
          bytes.transferTo(startEntry(entry.getKey()));
        }
      }
    }
    if (!omissions.lines().isEmpty()) {
      add(REPORT_ENTRY, String.join("\n", omissions.lines()) + "\n");
    }
    zip.close();
  }

  /**
   * Without {@link #finish} the archive has no central directory, so a failed export never looks
   * complete.
   */
  @Override
  public void close() {
    zip.release();
  }
}
