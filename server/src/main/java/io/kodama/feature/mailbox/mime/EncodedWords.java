package io.kodama.feature.mailbox.mime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.util.BASE64DecoderStream;
import org.eclipse.angus.mail.util.QPDecoderStream;

/**
 * Decodes header text (RFC 2047). Unlike {@code MimeUtility}, it joins adjacent words first,
 * because many senders split a Japanese character between two.
 */
final class EncodedWords {

  private static final Pattern WORD =
      Pattern.compile("=\\?([^?*\\s]++)[^?\\s]*+\\?([BbQq])\\?([^?]*+)\\?=");

  private EncodedWords() {}

  /**
   * @param raw has one character for each byte
   * @param bodyCharset for text that is neither encoded nor UTF-8, or an empty string
   */
  static String decode(String raw, String bodyCharset) {
    StringBuilder text = new StringBuilder();
    var pending = new ByteArrayOutputStream();
    String charset = "";
    int end = 0;
    for (Matcher word = WORD.matcher(raw); word.find(); end = word.end()) {
      String gap = raw.substring(end, word.start());
      if (!gap.isBlank() || !word.group(1).equalsIgnoreCase(charset)) {
        text.append(MailCharsets.decode(pending.toByteArray(), charset));
        text.append(gap.isBlank() ? "" : unencoded(gap, bodyCharset));
        pending.reset();
        charset = word.group(1);
      }
      pending.writeBytes(bytes(word.group(3), word.group(2).equalsIgnoreCase("B")));
    }
    return text
        + MailCharsets.decode(pending.toByteArray(), charset)
        + unencoded(raw.substring(end), bodyCharset);
  }

  static String unencoded(String raw, String bodyCharset) {
    return MailCharsets.decode(raw.getBytes(ISO_8859_1), bodyCharset);
  }

  private static byte[] bytes(String word, boolean isBase64) {
    try (InputStream in =
        isBase64
            ? new BASE64DecoderStream(stream(word + "=".repeat(-word.length() & 3)), true)
            : new QPDecoderStream(stream(word.replace("_", "=20")))) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static InputStream stream(String word) {
    return new ByteArrayInputStream(word.getBytes(ISO_8859_1));
  }
}
