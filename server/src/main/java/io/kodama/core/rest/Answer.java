package io.kodama.core.rest;

import io.kodama.model.UserId;
import io.kodama.platform.blob.Source;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP response.
 *
 * @param body a value that {@link Json} can write, {@link Bytes}, a {@link Stream} or a {@link
 *     FilePart}; null for no body
 * @param headers headers in addition to those derived from the body
 */
public record Answer(int status, @Nullable Object body, Map<String, String> headers) {

  public Answer {
    headers = Map.copyOf(headers);
  }

  public Answer(int status, @Nullable Object body) {
    this(status, body, Map.of());
  }

  /** A raw body that is not encoded as JSON. */
  public record Bytes(Buffer bytes, String contentType) {}

  /** A body that is too large to buffer and is streamed as it is written. */
  public record Stream(String contentType, Writing writing) {}

  /** Writes a body on a virtual thread. */
  @FunctionalInterface
  public interface Writing {

    /**
     * Runs once it is certain that the body will be written, before the headers are sent. Does not
     * run for a HEAD request.
     *
     * @throws Problem to send an error response instead
     */
    default void prepare() {}

    /**
     * @throws IOException if the client stops reading
     */
    void to(OutputStream out) throws IOException;
  }

  /**
   * A byte range of a file, sent unchanged.
   *
   * @param from the offset of the first byte
   * @param length the number of bytes
   * @param reader the user who downloads it
   */
  public record FilePart(Source file, long from, long length, String contentType, UserId reader) {}

  public static Answer ok(Object body) {
    return new Answer(200, body);
  }

  public static Answer created(Object body) {
    return new Answer(201, body);
  }

  public static Answer accepted(Object body) {
    return new Answer(202, body);
  }

  public static Answer done() {
    return new Answer(204, null);
  }

  public Answer with(String header, String value) {
    Map<String, String> all = new LinkedHashMap<>(headers);
    all.put(header, value);
    return new Answer(status, body, all);
  }
}
