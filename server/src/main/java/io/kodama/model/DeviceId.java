package io.kodama.model;

/**
 * The name a client gives the device it runs on; unique for one user only.
 *
 * @param value 1 to 128 code points, none of them a control character or a lone surrogate
 */
public record DeviceId(String value) {

  /** What a device id must be, for who sent another. */
  public static final String RULE =
      "device_id must be 1 to 128 characters, none a control character";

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
