package io.kodama.docs;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/** The samples of {@code docs/wire/languages.json}, as sources for parameterized tests. */
public final class LanguageSamples {

  /** Precedes a method name in {@code @MethodSource}. */
  public static final String SOURCE = "io.kodama.docs.LanguageSamples#";

  private LanguageSamples() {}

  /** Removes the brackets that mark the expected matches. */
  public static String unmarked(String sample) {
    return sample.replaceAll("[\\[\\]]", "");
  }

  static Stream<Arguments> search() {
    return of("search");
  }

  static Stream<Arguments> keywords() {
    return of("keywords");
  }

  static Stream<Arguments> names() {
    return of("names");
  }

  static Stream<Arguments> mentions() {
    return of("mentions");
  }

  static Stream<Arguments> links() {
    return of("links");
  }

  static Stream<Arguments> emphasis() {
    return of("emphasis");
  }

  private static Stream<Arguments> of(String field) {
    return WireExamples.of("languages.json")
        .flatMap(language -> language.path(field).valueStream())
        .map(row -> row.isArray() ? row.valueStream() : Stream.of(row))
        .map(cells -> Arguments.of(cells.map(JsonNode::asText).toArray()));
  }
}
