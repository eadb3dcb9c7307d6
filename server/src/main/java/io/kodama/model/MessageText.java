package io.kodama.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The single definition of the rules for message content. Thread-safe. */
public final class MessageText {

  /** The maximum length of text, in Unicode code points. */
  public static final int MAX_CODE_POINTS = 4000;

  /** The maximum size of content of any other type, in UTF-8 bytes. */
  public static final int MAX_OTHER_BYTES = 32_768;

  /** The type used when the sender specifies none. */
  public static final String DEFAULT_TYPE = "text";

  private static final Set<String> RESERVED = Set.of(Message.DELETED_TYPE, Message.FILE_TYPE);
  private static final Pattern TYPE = Pattern.compile("[a-z0-9][a-z0-9_.-]{0,31}");

  /** The result of validating content. */
  public enum Check {
    OK,
    EMPTY,
    TOO_LONG,
    /**
     * Contains a NUL character or an unpaired surrogate, which cannot be stored or sent as UTF-8.
     */
    NOT_TEXT
  }

  private MessageText() {}

  /**
   * @param type null for {@link #DEFAULT_TYPE}
   */
  public static Check check(@Nullable String type, String content) {
    return check(content, !isText(type));
  }

  /**
   * Validates content against {@link #MAX_OTHER_BYTES}, whatever its type. This is the limit of the
   * store, of streamed answers and of messages from Slack bots.
   */
  public static Check checkLong(String content) {
    return check(content, true);
  }

  /** Shortens text to {@link #MAX_OTHER_BYTES}, and marks a cut with an ellipsis. */
  static String truncateLong(String text) {
    if (checkLong(text) != Check.TOO_LONG) {
      return text;
    }
    CharBuffer rest = CharBuffer.wrap(text);
    UTF_8
        .newEncoder()
        .encode(rest, ByteBuffer.allocate(MAX_OTHER_BYTES - "…".getBytes(UTF_8).length), true);
    return text.substring(0, rest.position()) + "…";
  }

  private static Check check(String content, boolean mayBeLong) {
    if (content.isEmpty()) {
      return Check.EMPTY;
    }
    int codePoints = 0;
    int bytes = 0;
    for (int i = 0; i < content.length(); i++, codePoints++) {
      char c = content.charAt(i);
      bytes += c < 0x80 ? 1 : c < 0x800 ? 2 : Character.isHighSurrogate(c) ? 4 : 3;
      if (c == 0 || Character.isLowSurrogate(c)) {
        return Check.NOT_TEXT;
      }
      if (Character.isHighSurrogate(c)) {
        i++;
        if (i == content.length() || !Character.isLowSurrogate(content.charAt(i))) {
          return Check.NOT_TEXT;
        }
      }
    }
    boolean fits = mayBeLong ? bytes <= MAX_OTHER_BYTES : codePoints <= MAX_CODE_POINTS;
    return fits ? Check.OK : Check.TOO_LONG;
  }

  /**
   * Returns true if a message would be displayed as empty. New blank messages are rejected; stored
   * ones remain. Content of other types is for applications and is not checked.
   *
   * @param type null for {@link #DEFAULT_TYPE}
   */
  public static boolean isBlank(@Nullable String type, String content) {
    return isText(type) && VisibleText.isBlank(content);
  }

  /** Returns true for {@link #DEFAULT_TYPE} and for null. */
  public static boolean isText(@Nullable String type) {
    return type == null || type.equals(DEFAULT_TYPE);
  }

  /** Returns true if only the server may assign this type. */
  public static boolean isReserved(String type) {
    return RESERVED.contains(type);
  }

  /** Returns true if a {@code message_type} is well-formed: 1 to 32 of {@code a-z 0-9 _ . -}. */
  public static boolean isValidType(String type) {
    return type.equals(DEFAULT_TYPE) || TYPE.matcher(type).matches();
  }
}
