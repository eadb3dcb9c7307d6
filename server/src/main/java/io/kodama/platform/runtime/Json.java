package io.kodama.platform.runtime;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.LogicalType;
import java.io.IOException;
import java.util.function.UnaryOperator;

/**
 * Creates all JSON parsers for external input, with limits on tokens, depth and string length. A
 * parser throws {@link StreamConstraintsException} as soon as it exceeds one.
 */
public final class Json {

  /** Names, values and brackets. Enough for 1,000 live events that consist of numbers. */
  public static final int MAX_TOKENS = 2_500_000;

  public static final int MAX_DEPTH = 256;

  /** In UTF-16 code units. Bounds the cost of normalizing and validating any one field. */
  public static final int MAX_STRING_LENGTH = 256 * 1024;

  public static final StreamReadConstraints LIMITS =
      StreamReadConstraints.builder()
          .maxTokenCount(MAX_TOKENS)
          .maxNestingDepth(MAX_DEPTH)
          .maxStringLength(MAX_STRING_LENGTH)
          .build();

  /** Has Jackson's default configuration and the limits. Thread-safe; do not reconfigure it. */
  public static final ObjectMapper JSON = mapper().build();

  /** The {@link ParseCost} of about 15,000 fields. */
  private static final long MAX_REMOTE_COST = 3 << 20;

  private Json() {}

  /** Starts a mapper that has the limits. */
  public static JsonMapper.Builder mapper() {
    return JsonMapper.builder(factory(UnaryOperator.identity()));
  }

  /** Returns a factory that has the limits, unless {@code options} sets others. */
  public static JsonFactory factory(UnaryOperator<JsonFactoryBuilder> options) {
    return new BoundedJsonFactory(
        options.apply(new JsonFactoryBuilder().streamReadConstraints(LIMITS)));
  }

  /**
   * Checks a document that a library will parse, or that is not a request body and so has no memory
   * reserved for it. Builds no tree.
   */
  public static boolean isTooComplex(String document) {
    if (document.chars().mapToLong(ParseCost::of).sum() > MAX_REMOTE_COST) {
      return true;
    }
    try (JsonParser parser = JSON.createParser(document)) {
      parser.nextToken();
      parser.skipChildren();
      return false;
    } catch (IOException e) {
      return e instanceof StreamConstraintsException; // the caller's parser reports syntax errors
    }
  }

  /** Returns a builder for the API's types: snake_case, unknown fields ignored, no coercion. */
  public static JsonMapper.Builder wireMapper() {
    return mapper()
        .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .withCoercionConfig(
            LogicalType.Textual,
            text ->
                text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                    .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                    .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail));
  }
}
