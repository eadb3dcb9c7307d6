package io.kodama.feature.linkpreviews;

import java.net.URI;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The Open Graph properties of an HTML page, with the standard tags as a fallback. */
record PageMetadata(
    @Nullable String title,
    @Nullable String description,
    @Nullable String site,
    Optional<URI> image) {
  private static final int MAX_TITLE = 200;
  private static final int MAX_DESCRIPTION = 300;
  private static final int MAX_SITE = 100;
  private static final Set<String> PROPERTIES =
      Set.of("og:title", "og:description", "og:site_name", "og:image", "description");

  /** White space, controls, lone surrogates and bidirectional overrides. */
  private static final Pattern SEPARATORS =
      Pattern.compile("[\\s\\p{Cc}\\p{Cs}\\x{2028}-\\x{202E}\\x{2066}-\\x{2069}]+");

  /** Parses a page, which may be truncated or malformed. */
  static PageMetadata parse(byte[] html, String contentType, URI url) {
    Map<String, String> page = new HashMap<>();
    String title =
        HtmlMetaScanner.scan(
            new String(html, PageEncoding.detect(html, contentType)),
            tag -> addProperty(tag, page));
    return new PageMetadata(
        firstText(MAX_TITLE, meta(page, "og:title"), HtmlMetaScanner.decode(title, false)),
        firstText(MAX_DESCRIPTION, meta(page, "og:description"), meta(page, "description")),
        firstText(MAX_SITE, meta(page, "og:site_name")),
        WebUrls.resolve(url, meta(page, "og:image")));
  }

  /** Of a repeated property, the first value counts. */
  private static void addProperty(Map<String, String> tag, Map<String, String> page) {
    String content = tag.get("content");
    for (String attribute : List.of("property", "name")) {
      String name = tag.getOrDefault(attribute, "").strip().toLowerCase(Locale.ROOT);
      if (content != null && PROPERTIES.contains(name)) {
        page.putIfAbsent(name, content);
      }
    }
  }

  private static String meta(Map<String, String> page, String name) {
    return HtmlMetaScanner.decode(page.getOrDefault(name, ""), true);
  }

  /** Returns the first text that is not blank, on one line and cut to a number of code points. */
  private static @Nullable String firstText(int maxLength, String... candidates) {
    return Arrays.stream(candidates)
        .map(text -> SEPARATORS.matcher(text).replaceAll(" ").strip())
        .filter(text -> !text.isEmpty())
        .findFirst()
        .map(
            text ->
                text.codePointCount(0, text.length()) <= maxLength
                    ? text
                    : text.substring(0, text.offsetByCodePoints(0, maxLength - 1)) + "…")
        .orElse(null);
  }
}
