package io.kodama.feature.linkpreviews;

import java.net.URI;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The tags of an HTML page that describe it. Of a repeated tag, the first counts. */
record PageTags(URI url, String title, Map<String, String> values) {
  private static final String OEMBED = "application/json+oembed";
  private static final Set<String> PROPERTIES =
      Set.of(
          "og:title",
          "og:description",
          "og:site_name",
          "og:image",
          "twitter:title",
          "twitter:description",
          "twitter:image",
          "twitter:image:src",
          "description");

  /** Parses a page, which may be truncated or malformed. */
  static PageTags parse(byte[] html, String contentType, URI url) {
    Map<String, String> values = new HashMap<>();
    String title =
        HtmlMetaScanner.scan(
            new String(html, PageEncoding.detect(html, contentType)), tag -> add(tag, values));
    return new PageTags(url, HtmlMetaScanner.decode(title, false), values);
  }

  static PageTags empty(URI url) {
    return new PageTags(url, "", Map.of());
  }

  private static void add(Map<String, String> tag, Map<String, String> values) {
    String href = tag.get("href");
    if (href != null
        && tag.getOrDefault("type", "").toLowerCase(Locale.ROOT).endsWith("/json+oembed")) {
      values.computeIfAbsent(OEMBED, _ -> HtmlMetaScanner.decode(href, true));
    }
    String content = tag.get("content");
    for (String attribute : List.of("property", "name")) {
      String name = tag.getOrDefault(attribute, "").strip().toLowerCase(Locale.ROOT);
      if (content != null && PROPERTIES.contains(name)) {
        values.computeIfAbsent(name, _ -> HtmlMetaScanner.decode(content, true));
      }
    }
  }

  /** Returns the first of these properties that is not blank, or an empty string. */
  String get(String... names) {
    return Arrays.stream(names)
        .map(name -> values.getOrDefault(name, ""))
        .filter(value -> !value.isBlank())
        .findFirst()
        .orElse("");
  }

  String cardTitle() {
    return get("og:title", "twitter:title");
  }

  Optional<URI> image() {
    return WebUrls.resolve(url, get("og:image", "twitter:image", "twitter:image:src"));
  }

  /** Returns the URL of the page's oEmbed response, unless the tags make it unnecessary. */
  Optional<URI> neededOEmbed() {
    return cardTitle().isEmpty() || image().isEmpty()
        ? WebUrls.resolve(url, get(OEMBED))
        : Optional.empty();
  }
}
