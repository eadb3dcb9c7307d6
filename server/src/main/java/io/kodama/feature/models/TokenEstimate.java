package io.kodama.feature.models;

/** Bounds the tokens of a text without the model's tokenizer. */
final class TokenEstimate {
  private TokenEstimate() {}

  /** Returns a count that common tokenizers stay below. Some give each digit its own token. */
  static long atMost(String text) {
    return Math.ceilDiv(text.codePoints().mapToLong(TokenEstimate::sixthsOfToken).sum(), 6);
  }

  private static int sixthsOfToken(int codePoint) {
    if (codePoint < 0x80) {
      return codePoint == ' ' || Character.isLetter(codePoint) ? 2 : 6;
    }
    return codePoint < 0x800 ? 6 : codePoint < 0x10000 ? 9 : 18;
  }

  /**
   * Returns a count that common tokenizers exceed: three quarters of a token for each word, and a
   * quarter for each letter of scripts such as Japanese and Thai, which have no spaces.
   */
  static long atLeast(String text) {
    long quarters = 0;
    char previous = ' ';
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      if (next >= 0xE00 && Character.isLetter(next)) {
        quarters += next == previous ? 0 : 1;
      } else if (Character.isLetterOrDigit(next) && Character.isWhitespace(previous)) {
        quarters += 3;
      }
      previous = next;
    }
    return quarters / 4;
  }
}
