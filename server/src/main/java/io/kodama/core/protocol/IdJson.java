package io.kodama.core.protocol;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonGeneratorImpl;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import java.io.IOException;

/** Writes IDs, which are decimal strings in JSON, without allocating those strings. */
public final class IdJson {

  private static final JsonGenerator.Feature QUOTED_NUMBERS =
      JsonWriteFeature.WRITE_NUMBERS_AS_STRINGS.mappedFeature();

  private IdJson() {}

  public static void write(JsonGenerator json, long id) throws IOException {
    if (json instanceof JsonGeneratorImpl) {
      json.enable(QUOTED_NUMBERS);
      json.writeNumber(id);
      json.disable(QUOTED_NUMBERS);
    } else {
      json.writeString(Long.toString(id)); // A generator that builds a tree ignores the feature.
    }
  }
}
