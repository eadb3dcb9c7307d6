package io.kodama.core.protocol;

import java.util.Arrays;
import java.util.HexFormat;

/**
 * Finds the end of a JSON value in UTF-8 without building a tree or tokens. Accepts only a subset
 * of what {@link ClientFrameParser} accepts, so {@link #DECLINED} does not mean that the value is
 * invalid.
 *
 * <p>Each method takes the index of a first byte and returns the index after the last one.
 */
final class JsonScanner {

  /** The text is invalid, or exceeds a limit of this class. Methods pass it on if given it. */
  static final int DECLINED = -1;

  private static final int MAX_DEPTH = 8;
  private static final int MAX_NUMBER_BYTES = 30;

  /** Each key is compared with all earlier keys of its object. */
  private static final int MAX_KEYS = 32;

  /** Far below the limit of the general parser. */
  private static final int MAX_KEY_BYTES = 256;

  private static final byte[] TRUE = {'t', 'r', 'u', 'e'};
  private static final byte[] FALSE = {'f', 'a', 'l', 's', 'e'};
  private static final byte[] NULL = {'n', 'u', 'l', 'l'};

  private JsonScanner() {}

  /** Returns the byte at an index, or 0 outside the text. */
  static byte at(byte[] text, int index) {
    return index >= 0 && index < text.length ? text[index] : 0;
  }

  static int whitespace(byte[] text, int from) {
    int i = from;
    for (byte b = at(text, i); b == ' ' || b == '\n' || b == '\r' || b == '\t'; b = at(text, i)) {
      i++;
    }
    return i;
  }

  /** Skips a structural character and the white space around it. */
  static int separator(byte[] text, int from, char expected) {
    int i = whitespace(text, from);
    return at(text, i) == expected ? whitespace(text, i + 1) : DECLINED;
  }

  static int literal(byte[] text, int from, byte[] expected) {
    int end = from + expected.length;
    return from >= 0
            && end <= text.length
            && Arrays.equals(text, from, end, expected, 0, expected.length)
        ? end
        : DECLINED;
  }

  /** Skips a string that has only printable ASCII characters and no escapes. */
  static int plainString(byte[] text, int from) {
    int end = at(text, from) == '"' ? plainCharacters(text, from + 1) : DECLINED;
    return at(text, end) == '"' ? end + 1 : DECLINED;
  }

  static int value(byte[] text, int from) {
    return value(text, from, 0);
  }

  private static int value(byte[] text, int from, int depth) {
    return switch (at(text, from)) {
      case '"' -> string(text, from);
      case '{' -> depth < MAX_DEPTH ? object(text, from, depth + 1) : DECLINED;
      case '[' -> depth < MAX_DEPTH ? array(text, from, depth + 1) : DECLINED;
      case 't' -> literal(text, from, TRUE);
      case 'f' -> literal(text, from, FALSE);
      case 'n' -> literal(text, from, NULL);
      default -> number(text, from);
    };
  }

  private static int array(byte[] text, int from, int depth) {
    int i = whitespace(text, from + 1);
    if (at(text, i) != ']') {
      i = whitespace(text, value(text, i, depth));
      while (at(text, i) == ',') {
        i = whitespace(text, value(text, whitespace(text, i + 1), depth));
      }
    }
    return at(text, i) == ']' ? i + 1 : DECLINED;
  }

  /** Declines keys with equal hashes, and keys with escapes, which could hide a duplicate. */
  private static int object(byte[] text, int from, int depth) {
    int i = whitespace(text, from + 1);
    if (at(text, i) == '}') {
      return i + 1;
    }
    int[] hashes = new int[4];
    for (int count = 0; count < MAX_KEYS; count++) {
      int end = plainString(text, i);
      if (end - i > MAX_KEY_BYTES) {
        return DECLINED;
      }
      int hash = 0;
      for (int k = i; k < end; k++) {
        hash = 31 * hash + text[k];
      }
      for (int k = 0; k < count; k++) {
        if (hashes[k] == hash) {
          return DECLINED;
        }
      }
      hashes = count < hashes.length ? hashes : Arrays.copyOf(hashes, 2 * count);
      hashes[count] = hash;
      i = whitespace(text, value(text, separator(text, end, ':'), depth));
      if (at(text, i) != ',') {
        return at(text, i) == '}' ? i + 1 : DECLINED;
      }
      i = whitespace(text, i + 1);
    }
    return DECLINED;
  }

  private static int string(byte[] text, int from) {
    int i = from + 1;
    while (i != DECLINED) {
      i = plainCharacters(text, i);
      byte next = at(text, i);
      if (next == '"') {
        return i + 1;
      }
      i = next == '\\' ? escape(text, i) : multibyteCharacter(text, i);
    }
    return DECLINED;
  }

  private static int plainCharacters(byte[] text, int from) {
    for (int i = from; i < text.length; i++) {
      byte b = text[i];
      if (b < ' ' || b == '"' || b == '\\') {
        return i;
      }
    }
    return text.length;
  }

  private static int escape(byte[] text, int from) {
    if (at(text, from + 1) != 'u') {
      return "\"\\/bfnrt".indexOf(at(text, from + 1)) >= 0 ? from + 2 : DECLINED;
    }
    for (int i = from + 2; i < from + 6; i++) {
      if (!HexFormat.isHexDigit(at(text, i))) {
        return DECLINED;
      }
    }
    return from + 6;
  }

  /** Accepts only well-formed UTF-8 (RFC 3629, 4). */
  private static int multibyteCharacter(byte[] text, int from) {
    int first = at(text, from) & 0xFF;
    int second = at(text, from + 1) & 0xFF;
    int min = first == 0xE0 ? 0xA0 : first == 0xF0 ? 0x90 : 0x80;
    int max = first == 0xED ? 0x9F : first == 0xF4 ? 0x8F : 0xBF;
    if (first < 0xC2 || first > 0xF4 || second < min || second > max) {
      return DECLINED;
    }
    int end = from + (first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4);
    for (int i = from + 2; i < end; i++) {
      if ((at(text, i) & 0xC0) != 0x80) {
        return DECLINED;
      }
    }
    return end;
  }

  private static int number(byte[] text, int from) {
    int i = at(text, from) == '-' ? from + 1 : from;
    i = at(text, i) == '0' ? i + 1 : digits(text, i);
    if (at(text, i) == '.') {
      i = digits(text, i + 1);
    }
    if (at(text, i) == 'e' || at(text, i) == 'E') {
      i = digits(text, at(text, i + 1) == '+' || at(text, i + 1) == '-' ? i + 2 : i + 1);
    }
    return i - from <= MAX_NUMBER_BYTES ? i : DECLINED;
  }

  private static int digits(byte[] text, int from) {
    int i = from;
    while (at(text, i) >= '0' && at(text, i) <= '9') {
      i++;
    }
    return i > from ? i : DECLINED;
  }
}
