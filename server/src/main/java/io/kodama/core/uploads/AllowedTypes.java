package io.kodama.core.uploads;

import io.kodama.platform.config.SettingType;
import io.kodama.platform.media.ContentType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The value of {@code uploads.allowed-types}.
 *
 * @param entries in lower case: {@code .pdf}, {@code image/png} or {@code image/*}. Empty allows
 *     all types.
 */
public record AllowedTypes(List<String> entries) {

  private static final Pattern EXTENSION =
      Pattern.compile("(?:\\*?\\.)?([\\w+-]+(?:\\.[\\w+-]+)?)");
  private static final Pattern MEDIA_TYPE = Pattern.compile("[a-z]+/(\\*|[\\w.+-]+)");
  static final String UNKNOWN = "application/octet-stream";

  static AllowedTypes parse(String text) {
    return new AllowedTypes(
        SettingType.stringList().parser().apply(text.toLowerCase(Locale.ROOT)).stream()
            .map(AllowedTypes::parseEntry)
            .toList());
  }

  private static String parseEntry(String entry) {
    Matcher extension = EXTENSION.matcher(entry);
    if (extension.matches()) {
      return "." + extension.group(1);
    }
    if (MEDIA_TYPE.matcher(entry).matches()) {
      return entry;
    }
    throw new IllegalArgumentException("not an extension or a media type");
  }

  boolean allowsName(String name) {
    String lowerCase = name.toLowerCase(Locale.ROOT);
    return entries.isEmpty()
        || extensions().anyMatch(lowerCase::endsWith)
        || isListed(ContentType.ofExtension(name));
  }

  /**
   * @param name an {@linkplain #allowsName allowed name}
   * @param detected the result of {@link ContentType#of}
   */
  boolean allowsContent(String name, String detected, Path content) throws IOException {
    return allowsType(name, detected) || TypeFamilies.fitsName(name, content);
  }

  private boolean allowsType(String name, String detected) {
    if (entries.isEmpty() || isListed(detected)) {
      return true;
    }
    String claimed = ContentType.ofExtension(name);
    if (detected.equals(UNKNOWN)) {
      // Text has no signature, and is not recognized if it is empty or in an encoding like Shift
      // JIS.
      return claimed.equals(UNKNOWN) || claimed.startsWith("text/");
    }
    return (claimed.equals(UNKNOWN) && detected.equals("text/plain"))
        || (isRecording(claimed) && isRecording(detected))
        || extensions().map(ContentType::ofExtension).anyMatch(detected::equals);
  }

  /**
   * Audio and video formats share containers, so their detected types often differ from the name.
   */
  private static boolean isRecording(String type) {
    return ContentType.isAudio(type) || ContentType.isVideo(type);
  }

  private Stream<String> extensions() {
    return entries.stream().filter(entry -> entry.startsWith("."));
  }

  private boolean isListed(String type) {
    return entries.contains(type) || entries.contains(type.replaceFirst("/.*", "/*"));
  }
}
