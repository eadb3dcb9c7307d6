package io.kodama.platform.i18n;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The list in {@code locales/languages.json}, and the matching of BCP 47 tags. Thread-safe. */
public final class Languages {

  public static final List<Language> ALL =
      Catalog.readResource("languages.json").valueStream().map(Languages::parse).toList();
  public static final Language ENGLISH = find("en").orElseThrow();

  /** Bounds the parsing of a header, which takes quadratic time. */
  private static final int MAX_HEADER_LENGTH = 512;

  private Languages() {}

  /** Returns the best match for a tag in any case, or English. */
  public static Language match(String tag) {
    return find(tag).orElse(ENGLISH);
  }

  /** Returns the best match for an {@code Accept-Language} header, or English. */
  public static Language negotiate(@Nullable String header) {
    if (header == null || header.length() > MAX_HEADER_LENGTH) {
      return ENGLISH;
    }
    try {
      return Locale.LanguageRange.parse(header).stream()
          .filter(range -> range.getWeight() > 0)
          .flatMap(range -> find(range.getRange()).stream())
          .findFirst()
          .orElse(ENGLISH);
    } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
      return ENGLISH;
    }
  }

  /** Returns the best match for a tag, or empty if its primary language is not supported. */
  public static Optional<Language> find(String tag) {
    return ALL.stream()
        .filter(language -> language.ranges().stream().anyMatch(range -> isInRange(tag, range)))
        .findFirst()
        .or(
            () ->
                ALL.stream()
                    .filter(language -> isInRange(language.tag(), tag.split("-", 2)[0]))
                    .findFirst());
  }

  private static boolean isInRange(String tag, String range) {
    return tag.regionMatches(true, 0, range, 0, range.length())
        && (tag.length() == range.length() || tag.charAt(range.length()) == '-');
  }

  private static Language parse(JsonNode entry) {
    return new Language(
        Stream.concat(Stream.of(entry.path("tag")), entry.path("aliases").valueStream())
            .map(JsonNode::asText)
            .toList(),
        entry.path("rtl").asBoolean());
  }
}
