package io.kodama.feature.linkpreviews;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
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
  private static final Pattern CHARSET =
      Pattern.compile("charset\\s*=\\s*[\"']?([\\w.:-]+)", Pattern.CASE_INSENSITIVE);

  /** White space, controls, lone surrogates and bidirectional overrides. */
  private static final Pattern SEPARATORS =
      Pattern.compile("[\\s\\p{Cc}\\p{Cs}\\x{2028}-\\x{202E}\\x{2066}-\\x{2069}]+");

  /** Browsers decode these encodings as their Windows supersets, which add characters such as ①. */
  private static final Map<String, String> SUPERSETS =
      Map.of(
          "Shift_JIS",
          "windows-31j",
          "EUC-JP",
          "x-eucJP-Open",
          "ISO-8859-1",
          "windows-1252",
          "GB2312",
          "GB18030");

  /** Parses a page, which may be truncated or malformed. */
  static PageMetadata parse(byte[] html, String contentType, URI url) throws IOException {
    Document page = Jsoup.parse(new ByteArrayInputStream(html), declaredCharset(contentType), "");
    String superset = SUPERSETS.get(page.charset().name());
    if (superset != null) {
      page = Jsoup.parse(new ByteArrayInputStream(html), superset, "");
    }
    return new PageMetadata(
        firstText(MAX_TITLE, meta(page, "og:title"), page.title()),
        firstText(MAX_DESCRIPTION, meta(page, "og:description"), meta(page, "description")),
        firstText(MAX_SITE, meta(page, "og:site_name")),
        WebUrls.resolve(url, meta(page, "og:image")));
  }

  /** Returns null if jsoup must find the encoding in the page. */
  private static @Nullable String declaredCharset(String contentType) {
    Matcher label = CHARSET.matcher(contentType);
    return label.find() && Charset.forName(label.group(1), null) != null ? label.group(1) : null;
  }

  private static String meta(Document page, String name) {
    return page.select("meta[property=%1$s], meta[name=%1$s]".formatted(name)).attr("content");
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
