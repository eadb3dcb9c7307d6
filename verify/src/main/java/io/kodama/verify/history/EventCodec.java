package io.kodama.verify.history;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.ObjLongConsumer;

/** Converts between events and JSON lines. Thread-safe. */
public final class EventCodec {

  private static final ObjectMapper JSON =
      JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE).build();
  private static final ObjectWriter WRITER = JSON.writerFor(Event.class);
  private static final ObjectReader READER = JSON.readerFor(Event.class);

  private EventCodec() {}

  static byte[] encode(Event event) {
    try {
      return WRITER.writeValueAsBytes(event);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException("Failed to encode an event", e);
    }
  }

  /** Returns the event as it appears in a log. */
  public static String toJson(Event event) {
    return new String(encode(event), java.nio.charset.StandardCharsets.UTF_8);
  }

  static Event decode(String line) throws IOException {
    return READER.readValue(line);
  }

  /**
   * Passes every event in a file to the sink with its line number, starting at 1. Skips a truncated
   * last line, as a kill can leave.
   */
  public static void read(Path file, ObjLongConsumer<Event> sink) {
    try (BufferedReader lines = Files.newBufferedReader(file)) {
      long number = 0;
      String line = lines.readLine();
      while (line != null) {
        number++;
        String next = lines.readLine();
        if (next != null || line.endsWith("}")) {
          sink.accept(decode(line), number);
        }
        line = next;
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to read the log " + file, e);
    }
  }
}
