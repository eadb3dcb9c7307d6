package io.kodama.client.http;

import io.kodama.client.frame.Attachment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Uploads and downloads room files.
 *
 * <p>Upload a file first, then attach it to a message with {@code NewPost.withFiles}. Until then
 * only the uploader can see it, and it is deleted after a day. Threading and exceptions are as in
 * {@link KodamaApi}, but transfers have no overall timeout.
 */
public final class FileApi {

  /** Files of at least this size use a resumable upload. */
  private static final long LARGE_BYTES = 1 << 20;

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

  private final HttpCalls calls;

  FileApi(HttpCalls calls) {
    this.calls = calls;
  }

  /**
   * Uploads a file to a room, streaming it with constant memory. A large upload resumes after a
   * connection failure, and fails after about a minute without progress.
   *
   * @param name the display name
   * @throws UncheckedIOException on an I/O error, including a missing file
   */
  public Attachment send(String roomId, String name, Path file) {
    return send(roomId, name, file, sent -> {});
  }

  /**
   * Uploads a file and reports progress. Interrupting the thread cancels the upload.
   *
   * @param onSent called on any thread with the number of bytes sent, which may decrease after a
   *     failure
   */
  public Attachment send(String roomId, String name, Path file, LongConsumer onSent) {
    try {
      if (Files.size(file) >= LARGE_BYTES) {
        Optional<Attachment> sent =
            new Sending(calls, roomId, name, file, onSent, FIRST_PAUSE).send();
        if (sent.isPresent()) {
          return sent.get();
        }
      }
      Query path = new Query(roomPath(roomId)).with("name", name);
      Attachment sent = calls.send(path, BodyPublishers.ofFile(file), Attachment.class);
      onSent.accept(Files.size(file));
      return sent;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Uploads a file from memory. */
  public Attachment send(String roomId, String name, byte[] bytes) {
    Query path = new Query(roomPath(roomId)).with("name", name);
    return calls.send(path, BodyPublishers.ofByteArray(bytes), Attachment.class);
  }

  /**
   * Downloads a file to a path, overwriting any existing file.
   *
   * @throws ProblemException with status 404 if the file does not exist or the caller cannot access
   *     it
   */
  public void fetch(String fileId, Path target) {
    fetch(fileId, target, received -> {});
  }

  /**
   * Downloads a file and reports progress. Interrupting the thread cancels the download.
   *
   * @param onReceived called on any thread with the number of bytes received
   */
  public void fetch(String fileId, Path target, LongConsumer onReceived) {
    calls.fetch("/files/" + Query.encode(fileId), target, onReceived);
  }

  /** Deletes an uploaded file that is not attached to a message. */
  public void remove(String fileId) {
    calls.call("DELETE", "/files/" + Query.encode(fileId), null);
  }

  /** Returns download URLs for up to 200 files, valid for at least an hour. */
  public List<FileLink> links(List<String> fileIds) {
    return calls.call("POST", "/files/links", Map.of("file_ids", fileIds), Links.class).links();
  }

  /**
   * Lists a room's files, newest message first.
   *
   * @param limit 1 to 200, default 50
   * @param cursor the cursor from the previous page
   */
  public FilePage list(String roomId, @Nullable Integer limit, @Nullable String cursor) {
    Query path = new Query(roomPath(roomId)).with("limit", limit).with("cursor", cursor);
    Page page = calls.call("GET", path, null, Page.class);
    return new FilePage(page.files().stream().map(Listed::sent).toList(), page.nextCursor());
  }

  /** Returns the storage used by the caller's files in all rooms. */
  public StoredFiles stored() {
    return calls.call("GET", "/users/me/files", null, StoredFiles.class);
  }

  private static String roomPath(String roomId) {
    return "/rooms/" + Query.encode(roomId) + "/files";
  }

  private record Links(List<FileLink> links) {}

  private record Page(List<Listed> files, @Nullable String nextCursor) {}

  /** The flat wire format of a listed file. */
  private record Listed(
      String fileId,
      String name,
      String contentType,
      long size,
      @Nullable Integer width,
      @Nullable Integer height,
      @Nullable Long durationMs,
      @Nullable List<Integer> preview,
      long seq,
      String userId,
      Instant timestamp) {

    SentFile sent() {
      return new SentFile(
          new Attachment(
              fileId,
              name,
              contentType,
              size,
              width,
              height,
              durationMs,
              preview == null ? List.of() : preview),
          seq,
          userId,
          timestamp);
    }
  }
}
