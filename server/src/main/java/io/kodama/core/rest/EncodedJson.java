package io.kodama.core.rest;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import io.kodama.platform.http.BodyBuffer;
import io.kodama.platform.http.GzipEncoder;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A serialized JSON body, which is sent as it is. Responses may share it, so never modify it. */
@SuppressWarnings("ArrayRecordComponent")
public record EncodedJson(byte[] bytes, boolean gzipped) implements JsonSerializable {

  /** Minimum body size for compression, in bytes. Shorter bodies fit into one packet. */
  private static final int MIN_COMPRESSION_BYTES = 1400;

  /**
   * Compresses larger bodies if the client accepts gzip. A room list shrinks to a fifth, which
   * saves about half a second on a phone. BREACH does not apply: tokens are sent in headers, so a
   * third-party page cannot make authenticated requests and observe the response length.
   */
  static EncodedJson of(BodyBuffer json, int tailBytes, boolean acceptsGzip) {
    return acceptsGzip && json.size() >= MIN_COMPRESSION_BYTES
        ? new EncodedJson(GzipEncoder.encode(json, tailBytes), true)
        : new EncodedJson(json.toByteArray(), false);
  }

  /**
   * Returns a copy with other last bytes.
   *
   * @param tailBytes the value that was passed to {@link ApiJson#encode}
   */
  public EncodedJson withTail(int tailBytes, byte[] tail) {
    if (gzipped) {
      return new EncodedJson(GzipEncoder.replaceTail(bytes, tailBytes, tail), true);
    }
    int kept = bytes.length - tailBytes;
    byte[] copy = Arrays.copyOf(bytes, kept + tail.length);
    System.arraycopy(tail, 0, copy, kept, tail.length);
    return new EncodedJson(copy, false);
  }

  /** Lets {@link ApiJson} write an uncompressed body as part of another response. */
  @Override
  public void serialize(JsonGenerator json, SerializerProvider provider) throws IOException {
    json.writeRawValue("");
    writeRaw(json, 0, bytes.length);
  }

  @Override
  public void serializeWithType(
      JsonGenerator json, SerializerProvider provider, TypeSerializer types) throws IOException {
    serialize(json, provider);
  }

  /** Writes the fields of this object, each followed by a comma, at the start of another one. */
  void writeFields(JsonGenerator json) throws IOException {
    if (bytes.length > "{}".length()) {
      writeRaw(json, 1, bytes.length - 2);
      json.writeRaw(',');
    }
  }

  /** Jackson accepts raw JSON only as characters, so this writes to its stream. */
  private void writeRaw(JsonGenerator json, int offset, int length) throws IOException {
    if (gzipped) {
      throw new IllegalStateException("a compressed body cannot be embedded in JSON");
    }
    if (json.getOutputTarget() instanceof OutputStream out) {
      json.disable(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM).flush();
      out.write(bytes, offset, length);
    } else {
      json.writeRaw(new String(bytes, offset, length, StandardCharsets.UTF_8));
    }
  }
}
