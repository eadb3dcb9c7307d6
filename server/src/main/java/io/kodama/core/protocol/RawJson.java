package io.kodama.core.protocol;

import java.util.Arrays;

/**
 * A JSON value as the client sent it, on one line: valid UTF-8 JSON without white space between
 * tokens.
 *
 * @param bytes shared; must not be modified
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record RawJson(byte[] bytes) {

  /**
   * Extracts a value and removes its insignificant white space.
   *
   * @param text valid JSON
   * @param from the start of the value
   * @param to the exclusive end
   */
  static RawJson of(byte[] text, int from, int to) {
    if (text[from] == '"' && text[to - 1] == '"') {
      return new RawJson(Arrays.copyOfRange(text, from, to));
    }
    byte[] value = new byte[to - from];
    int length = 0;
    boolean inString = false;
    boolean isEscaped = false;
    for (int i = from; i < to; i++) {
      byte current = text[i];
      if (inString || current > ' ' || current < 0) {
        value[length++] = current;
      }
      if (isEscaped) {
        isEscaped = false;
      } else if (current == '"') {
        inString = !inString;
      } else if (current == '\\') {
        isEscaped = inString;
      }
    }
    return new RawJson(length == value.length ? value : Arrays.copyOf(value, length));
  }
}
