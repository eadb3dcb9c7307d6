package io.kodama.platform.db;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Encodes rows of strings as JSON in one column: {@code [["a", "b"], …]}. */
public final class StringRowsJson {

  private static final JsonFactory JSON = new JsonFactory();

  private StringRowsJson() {}

  /**
   * Encodes values.
   *
   * @param row converts a value to its strings
   */
  public static <T> String write(List<T> values, Function<T, List<String>> row) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = JSON.createGenerator(text)) {
      json.writeStartArray();
      for (T value : values) {
        json.writeStartArray();
        for (String part : row.apply(value)) {
          json.writeString(part);
        }
        json.writeEndArray();
      }
      json.writeEndArray();
    } catch (IOException e) {
      throw new UncheckedIOException("failed to serialize rows", e);
    }
    return text.toString();
  }

  /**
   * Decodes values. A number is read as its text.
   *
   * @param value converts a row of strings to a value
   */
  public static <T> List<T> read(String text, Function<List<String>, T> value) {
    try (JsonParser json = JSON.createParser(text)) {
      json.nextToken();
      List<T> values = new ArrayList<>();
      while (json.nextToken() == JsonToken.START_ARRAY) {
        List<String> row = new ArrayList<>(3);
        while (json.nextToken().isScalarValue()) {
          row.add(json.getText());
        }
        values.add(value.apply(row));
      }
      return List.copyOf(values);
    } catch (IOException e) {
      throw new IllegalStateException("stored rows are malformed", e);
    }
  }
}
