package io.kodama.feature.linkpreviews;

import io.kodama.model.CodePoints;
import io.kodama.platform.document.DetectedText;
import java.net.URI;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;
import org.jsoup.parser.StreamParser;
import org.jsoup.parser.Tag;
import org.jsoup.parser.TagSet;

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

  /** In code points. The rest of a value is ignored. */
  private static final int MAX_VALUE_LENGTH = 16 * 1024;

  /**
   * The number of elements and attributes after which the rest of a page is ignored. The rules for
   * misnested tags can make a tree thousands of times larger than its page.
   */
  private static final int MAX_NODES = 10_000;

  /** Bounds the open elements, which do not count as nodes yet. */
  private static final int MAX_DEPTH = 32;

  /** Parses a page, which may be truncated or malformed. */
  static PageTags parse(byte[] html, String contentType, URI url) {
    Document page = parseStart(DetectedText.ofHtml(html, contentType));
    Map<String, String> values = new HashMap<>();
    for (Element link : page.select("link[href][type$=/json+oembed]")) {
      values.putIfAbsent(OEMBED, limit(link.attr("href")));
    }
    for (Element meta : page.select("meta[content]")) {
      for (String attribute : List.of("property", "name")) {
        String name = meta.attr(attribute).strip().toLowerCase(Locale.ROOT);
        if (PROPERTIES.contains(name)) {
          values.putIfAbsent(name, limit(meta.attr("content")));
        }
      }
    }
    Element title = page.selectFirst("title:not(svg title)");
    return new PageTags(url, title == null ? "" : limit(title.wholeText()), values);
  }

  static PageTags empty(URI url) {
    return new PageTags(url, "", Map.of());
  }

  private static Document parseStart(String html) {
    TagSet tags = TagSet.Html().onNewTag(tag -> tag.set(Tag.SelfClose)); // as in XHTML
    Parser parser = Parser.htmlParser().tagSet(tags).setMaxDepth(MAX_DEPTH);
    try (StreamParser stream = new StreamParser(parser).parse(html, "")) {
      Iterator<Element> closed = stream.iterator();
      int nodes = 0;
      while (nodes < MAX_NODES && closed.hasNext()) {
        nodes += 1 + closed.next().attributesSize();
      }
      return stream.document();
    }
  }

  private static String limit(String value) {
    return CodePoints.truncate(value.strip(), MAX_VALUE_LENGTH);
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
