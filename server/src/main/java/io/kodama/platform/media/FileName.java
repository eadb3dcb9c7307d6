package io.kodama.platform.media;

import io.kodama.model.Normalization;
import io.kodama.model.VisibleText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;

/**
 * File names. The server stores a name as it was sent, and escapes it only where it writes the name
 * to an archive or a header. Thread-safe.
 */
public final class FileName {

  /** The limit of common file systems. In code points for stored names, in bytes for archives. */
  public static final int MAX_LENGTH = 255;

  private static final String DEFAULT = "file";
  private static final int MAX_EXTENSION_LENGTH = 20;

  /** Controls, unpaired surrogates, and the bidi controls that can disguise an extension. */
  private static final Pattern REMOVED =
      Pattern.compile("[\\p{Cc}\\p{Cs}\\u061C\\u200E\\u200F\\u202A-\\u202E\\u2066-\\u2069]");

  /** Windows rejects these characters, and drops a final dot or space. */
  private static final Pattern NOT_PORTABLE = Pattern.compile("[<>:\"/\\\\|?*]|[. ]\\z");

  private static final Pattern WINDOWS_DEVICE =
      Pattern.compile("(?i)(con|prn|aux|nul|(com|lpt)[0-9¹²³]) *(\\.|\\z)");

  private FileName() {}

  /**
   * Returns the name to store: the last segment of a path, in NFC, without control characters. A
   * name that is too long loses its middle and keeps its extension.
   */
  public static String of(String sent) {
    String last = sent.substring(1 + Math.max(sent.lastIndexOf('/'), sent.lastIndexOf('\\')));
    String name = Normalization.of(REMOVED.matcher(last).replaceAll(""), Normalizer.Form.NFC);
    return VisibleText.isBlank(name) || name.equals(".") || name.equals("..")
        ? DEFAULT
        : truncate(name, text -> text.codePointCount(0, text.length()));
  }

  /** Returns a stored name as one path segment that Linux, macOS and Windows can all create. */
  public static String forArchive(String name) {
    String portable = NOT_PORTABLE.matcher(name).replaceAll("_");
    return truncate(
        WINDOWS_DEVICE.matcher(portable).lookingAt() ? "_" + portable : portable,
        text -> text.getBytes(StandardCharsets.UTF_8).length);
  }

  /** Returns the value of a {@code filename*} parameter (RFC 8187). */
  public static String forHeader(String name) {
    return "UTF-8''"
        + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20").replace("*", "%2A");
  }

  private static String truncate(String name, ToIntFunction<String> length) {
    if (length.applyAsInt(name) <= MAX_LENGTH) {
      return name;
    }
    int dot = name.lastIndexOf('.');
    String suffix =
        "…" + (dot > 0 && name.length() - dot <= MAX_EXTENSION_LENGTH ? name.substring(dot) : "");
    int end = 0;
    int next = name.offsetByCodePoints(0, 1);
    while (length.applyAsInt(name.substring(0, next) + suffix) <= MAX_LENGTH) {
      end = next;
      next = name.offsetByCodePoints(end, 1);
    }
    return name.substring(0, end) + suffix;
  }
}
