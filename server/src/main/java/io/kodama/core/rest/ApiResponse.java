package io.kodama.core.rest;

import io.kodama.model.UserId;
import io.kodama.platform.blob.Blob;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP response.
 *
 * @param body a value that {@link ApiJson} can write, {@link Bytes}, a {@link Stream} or a {@link
 *     FileRange}; null for no body
 * @param headers headers in addition to those derived from the body
 */
public record ApiResponse(int status, @Nullable Object body, Map<String, String> headers) {

  public ApiResponse {
    headers = Map.copyOf(headers);
  }

  public ApiResponse(int status, @Nullable Object body) {
    this(status, body, Map.of());
  }

  /** A raw body that is not encoded as JSON. */
  public record Bytes(Buffer bytes, String contentType) {
    public Bytes(byte[] bytes, String contentType) {
      this(Buffer.buffer(bytes), contentType);
    }
  }

  /** A body that is too large to buffer and is streamed as it is written. */
  public record Stream(String contentType, BodyWriter writer) {}

  /** A JSON body that is sent while it is serialized. See {@link BatchedList}. */
  public record StreamedJson(String contentType, Object value) {}

  /** Writes a body on a request thread. */
  @FunctionalInterface
  public interface BodyWriter {

    /**
     * Runs once it is certain that the body will be written, before the headers are sent. Does not
     * run for a HEAD request.
     *
     * @throws ApiException to send an error response instead
     */
    default void createExport() {}

    /**
     * @throws IOException if the client stops reading
     */
    void writeTo(OutputStream out) throws IOException;
  }

  /**
   * A byte range of a file, sent unchanged.
   *
   * @param from the offset of the first byte
   * @param length the number of bytes
   * @param reader the user who downloads it; null if unknown, and the address's limit applies
   */
  public record FileRange(
      Blob file, long from, long length, String contentType, @Nullable UserId reader) {}

  public static ApiResponse ok(Object body) {
    return new ApiResponse(200, body);
  }

  public static ApiResponse created(Object body) {
    return new ApiResponse(201, body);
  }

  public static ApiResponse accepted(Object body) {
    return new ApiResponse(202, body);
  }

  public static ApiResponse noContent() {
    return new ApiResponse(204, null);
  }

  public ApiResponse withHeader(String header, String value) {
    Map<String, String> all = new LinkedHashMap<>(headers);
    all.put(header, value);
    return new ApiResponse(status, body, all);
  }
}
