package io.kodama.core.rest;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonValue;
import io.kodama.platform.http.Compression;
import java.nio.charset.StandardCharsets;

/** A serialized JSON body, which is sent as it is. Responses may share it, so never modify it. */
@SuppressWarnings("ArrayRecordComponent")
public record EncodedJson(byte[] bytes, boolean gzipped) {

  /** Minimum body size for compression, in bytes. Shorter bodies fit into one packet. */
  private static final int MIN_COMPRESSION_BYTES = 1400;

  /**
   * Compresses larger bodies if the client accepts gzip. A room list shrinks to a fifth, which
   * saves about half a second on a phone. BREACH does not apply: tokens are sent in headers, so a
   * third-party page cannot make authenticated requests and observe the response length.
   */
  public static EncodedJson of(byte[] json, boolean acceptsGzip) {
    return acceptsGzip && json.length >= MIN_COMPRESSION_BYTES
        ? new EncodedJson(Compression.gzip(json), true)
        : new EncodedJson(json, false);
  }

  /** Lets {@link ApiJson} write an uncompressed body as part of another response. */
  @JsonValue
  @JsonRawValue
  String text() {
    if (gzipped) {
      throw new IllegalStateException("a compressed body cannot be embedded in JSON");
    }
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
