package io.kodama.client.frame;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;

/** Handles application JSON that passes through the client as text. */
final class JsonText {

  private static final JsonFactory JSON = new JsonFactory();

  private JsonText() {}

  /** Returns the parser's current value as compact JSON. */
  static String read(JsonParser in) throws IOException {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = JSON.createGenerator(text)) {
      do {
        if (in.currentToken().isNumeric()) {
          out.writeNumber(in.getText()); // a valid JSON number can overflow even a BigDecimal
        } else {
          out.copyCurrentEvent(in);
        }
      } while (!out.getOutputContext().inRoot() && in.nextToken() != null);
    }
    return text.toString();
  }

  /**
   * Returns the value as compact JSON.
   *
   * @throws IllegalArgumentException if the text is not exactly one JSON value
   */
  static String compact(String json) {
    try (JsonParser in = JSON.createParser(json)) {
      if (in.nextToken() == null) {
        throw new IllegalArgumentException("no JSON: " + json);
      }
      String text = read(in);
      if (in.nextToken() != null) {
        throw new IllegalArgumentException("more than one JSON value: " + json);
      }
      return text;
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("not JSON: " + e.getOriginalMessage(), e);
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to read a JSON string", e);
    }
  }
}
