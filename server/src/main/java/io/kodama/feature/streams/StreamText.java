package io.kodama.feature.streams;

import io.kodama.core.api.RoomGuard;
import io.kodama.core.live.StreamBuffers.Snapshot;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rules.Rule;
import io.kodama.model.MessageText;
import io.kodama.model.text.SearchCharacters;
import java.util.function.Predicate;

/** The rules for a text that may end in the middle of a character or a word. */
record StreamText(Predicate<String> hasBlockedWord) {

  /** Code units before a piece that are checked with it. Twice the longest blocked phrase. */
  static final int CONTEXT = 400;

  /** The content of a stream that ended without text. */
  static final String NO_TEXT = "…";

  /**
   * The effect of a valid piece.
   *
   * @param bytes the new size of the whole text in UTF-8
   * @param offset where {@code shown} starts in the whole text
   * @param shown the text to send to readers
   */
  record Growth(int bytes, int offset, String shown) {}

  /**
   * Checks a piece, in time linear in its length.
   *
   * @throws ApiException if it cannot follow the buffer's text
   */
  Growth check(Snapshot buffer, String piece) {
    int bytes = buffer.bytes() + piece.chars().map(StreamText::utf8Bytes).sum();
    if (bytes > MessageText.MAX_OTHER_BYTES) {
      throw tooLong();
    }
    String context = context(buffer);
    String after = visiblePart(context + piece);
    requireText(after);
    if (hasBlockedWord.test(after)) {
      throw RoomGuard.toProblem(Rule.BLOCKED_WORD);
    }
    int from = Math.min(visiblePart(context).length(), after.length());
    return new Growth(bytes, buffer.length() - context.length() + from, after.substring(from));
  }

  /**
   * Returns what readers may see. It excludes half a surrogate pair at the end, and a last word
   * that is blocked unless the next piece continues it.
   */
  String visiblePart(String text) {
    int end = wholeCharacters(text).length();
    if (hasBlockedWord.test(text.substring(0, end))) {
      while (SearchCharacters.followsWord(text, end)) {
        end = text.offsetByCodePoints(end, -1);
      }
    }
    return text.substring(0, end);
  }

  /** Returns the text without half a surrogate pair at its end. */
  static String wholeCharacters(String text) {
    boolean isCut = !text.isEmpty() && Character.isHighSurrogate(text.charAt(text.length() - 1));
    return isCut ? text.substring(0, text.length() - 1) : text;
  }

  /** Throws unless the piece can be a part of some valid text. */
  static void requireFragment(String piece) {
    boolean isCut = !piece.isEmpty() && Character.isLowSurrogate(piece.charAt(0));
    requireText(wholeCharacters(piece.substring(isCut ? 1 : 0)));
  }

  private static void requireText(String text) {
    if (!ApiJson.isText(text)) {
      throw ApiException.invalid("text must not contain a NUL character or a lone surrogate");
    }
  }

  static ApiException tooLong() {
    return ApiException.of(
        Code.TOO_LARGE,
        "A streamed answer can have at most %d bytes. Finish it and continue in a new one."
            .formatted(MessageText.MAX_OTHER_BYTES));
  }

  /** Returns the tail without a cut word at its start, which could look like a blocked one. */
  private static String context(Snapshot buffer) {
    String tail = buffer.tail();
    int from = 0;
    if (tail.length() < buffer.length()) {
      do {
        from = tail.offsetByCodePoints(from, 1);
      } while (from < CONTEXT / 2 && SearchCharacters.isWordCharacter(tail.codePointAt(from)));
    }
    return tail.substring(from);
  }

  private static int utf8Bytes(int codeUnit) {
    return codeUnit < 0x80 ? 1 : codeUnit < 0x800 || Character.isSurrogate((char) codeUnit) ? 2 : 3;
  }
}
