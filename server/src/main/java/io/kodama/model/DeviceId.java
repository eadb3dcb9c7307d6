package io.kodama.model;

/**
 * A client-chosen device identifier, unique only per user.
 *
 * @param value 1 to 128 code points, without control characters or unpaired surrogates
 */
public record DeviceId(String value) {

  /** The error message for an invalid device id. */
  public static final String RULE =
      "device_id must have 1 to 128 characters and no control characters";

  private static final int MAX_CODE_POINTS = 128;

  public DeviceId {
    if (!isValid(value)) {
      throw new IllegalArgumentException(RULE);
    }
  }

  public static boolean isValid(String value) {
    return !value.isEmpty()
        && value.codePointCount(0, value.length()) <= MAX_CODE_POINTS
        && value.codePoints().noneMatch(DeviceId::isControlOrSurrogate);
  }

  private static boolean isControlOrSurrogate(int c) {
    int type = Character.getType(c);
    return type == Character.CONTROL || type == Character.SURROGATE;
  }

  @Override
  public String toString() {
    return value;
  }
}
