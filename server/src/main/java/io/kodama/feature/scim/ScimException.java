package io.kodama.feature.scim;

import org.jspecify.annotations.Nullable;

/**
 * A rejected SCIM request (RFC 7644, 3.12). It rolls back the transaction in which it is thrown.
 */
final class ScimException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  final int status;
  final @Nullable String scimType;

  ScimException(int status, @Nullable String scimType, String detail) {
    super(detail, null, false, false);
    this.status = status;
    this.scimType = scimType;
  }

  static ScimException invalidValue(String detail) {
    return new ScimException(400, "invalidValue", detail);
  }

  static ScimException invalidSyntax(String detail) {
    return new ScimException(400, "invalidSyntax", detail);
  }

  static ScimException tooLarge(String limit) {
    return new ScimException(413, null, limit + " Send smaller requests.");
  }

  static ScimException uniqueness(String detail) {
    return new ScimException(409, "uniqueness", detail);
  }

  static ScimException notFound() {
    return new ScimException(404, null, "The resource does not exist.");
  }
}
