package io.kodama.core.protocol;

import java.util.Arrays;

/**
 * A value as a client wrote it, on one line: the UTF-8 of valid JSON without white space between
 * its tokens.
 *
 * @param bytes shared, not to be changed
 */
@SuppressWarnings("ArrayRecordComponent") // handed on, never compared
public record RawJson(byte[] bytes) {

  /**
   * Cuts a value out.
   *
   * @param text valid JSON
   * @param from where the value begins
   * @param to behind its end
   */
  static RawJson of(byte[] text, int from, int to) {
    byte[] value = new byte[to - from];
    int length = 0;
    boolean isText = false;
    boolean isEscaped = false;
    for (int i = from; i < to; i++) {
      byte one = text[i];
      if (isText || one > ' ' || one < 0) {
        value[length++] = one;
      }
      if (isEscaped) {
        isEscaped = false;
      } else if (one == '"') {
        isText = !isText;
      } else if (one == '\\') {
        isEscaped = isText;
      }
    }
    return new RawJson(length == value.length ? value : Arrays.copyOf(value, length));
  }
}
