package io.kodama.feature.importexport.exports;

import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes JSON Lines to a stream that it does not close. Not thread-safe. */
final class JsonLinesWriter {

  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET, StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
          .disable(SerializationFeature.WRAP_EXCEPTIONS)
          .enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
          .build();

  private final OutputStream out;

  JsonLinesWriter(OutputStream out) {
    this.out = new BufferedOutputStream(out);
  }

  /** Writes {@code {"type": type, type: value}}. An {@link Iterable} in the value is streamed. */
  void write(String type, Object value) throws IOException {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("type", type);
    line.put(type, value);
    JSON.writeValue(out, line);
    out.write('\n');
  }

  void flush() throws IOException {
    out.flush();
  }

  /** Returns a time as the lines store it, or 0 for null. */
  static long epochMillis(@Nullable Instant time) {
    return time == null ? 0 : time.toEpochMilli();
  }
}
