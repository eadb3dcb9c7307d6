package io.kodama.feature.mcp;

import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A rejected OAuth request. It has no stack trace, because it does not indicate a bug. */
final class OAuthException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final ErrorObject error;

  OAuthException(ErrorObject type, @Nullable String description) {
    super(description, null, false, false);
    this.error = type.setDescription(ErrorObject.removeIllegalChars(description));
  }

  /** A call of one of Nimbus's parsers. */
  @FunctionalInterface
  interface Parser<T> {
    T parse() throws ParseException;
  }

  /**
   * Runs a parser and converts its failure. Nimbus rejects some values with unchecked exceptions.
   *
   * @param fallback the error if the parser names none
   */
  static <T> T parseOrThrow(ErrorObject fallback, Parser<T> parser) {
    try {
      return parser.parse();
    } catch (ParseException e) {
      throw new OAuthException(
          Objects.requireNonNullElse(e.getErrorObject(), fallback), e.getMessage());
    } catch (IllegalArgumentException e) {
      throw new OAuthException(fallback, e.getMessage());
    }
  }

  ErrorObject error() {
    return error;
  }
}
