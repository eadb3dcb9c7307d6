package io.kodama.feature.linkpreviews;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Detects the character encoding of an HTML page. */
final class PageEncoding {

  /** Looking up an unknown encoding searches the class path, so only a few are tried. */
  private static final int MAX_DECLARATIONS = 4;

  private static final Pattern CHARSET =
      Pattern.compile("(?i)charset\\s*+=\\s*+[\"']?([\\w.:-]{1,40})");
  private static final Pattern XML_DECLARATION =
      Pattern.compile("\\A\\s*+<\\?xml[^>]{1,100}encoding=[\"']([\\w.:-]{1,40})");

  /** Browsers decode these encodings as their Windows supersets, which add characters such as ①. */
  private static final Map<String, String> SUPERSETS =
      Map.of(
          "Shift_JIS", "windows-31j",
          "EUC-JP", "x-eucJP-Open",
          "ISO-8859-1", "windows-1252",
          "GB2312", "GB18030");

  private PageEncoding() {}

  /** Tries the byte order mark, the header, meta tags and the XML declaration, then UTF-8. */
  static Charset detect(byte[] html, String contentType) {
    String bytes = new String(html, StandardCharsets.ISO_8859_1);
    if (bytes.startsWith("\u00EF\u00BB\u00BF")) {
      return StandardCharsets.UTF_8;
    }
    if (bytes.startsWith("\u00FE\u00FF") || bytes.startsWith("\u00FF\u00FE")) {
      return StandardCharsets.UTF_16;
    }
    return find(CHARSET, contentType)
        .or(() -> findInPage(bytes))
        .map(found -> Charset.forName(SUPERSETS.getOrDefault(found.name(), found.name())))
        .orElse(StandardCharsets.UTF_8);
  }

  private static Optional<Charset> findInPage(String bytes) {
    List<String> declarations = new ArrayList<>();
    HtmlMetaScanner.scan(
        bytes,
        meta -> {
          if (declarations.size() == MAX_DECLARATIONS) {
            return;
          }
          if (meta.containsKey("charset")) {
            declarations.add("charset=" + meta.get("charset"));
          } else if ("content-type".equalsIgnoreCase(meta.get("http-equiv"))) {
            declarations.add(meta.getOrDefault("content", ""));
          }
        });
    return declarations.stream()
        .flatMap(text -> find(CHARSET, text).stream())
        .findFirst()
        .or(() -> find(XML_DECLARATION, bytes))
        // A page whose declaration is readable as ASCII cannot be UTF-16.
        .filter(found -> !found.name().startsWith("UTF-16"));
  }

  private static Optional<Charset> find(Pattern declaration, String text) {
    Matcher label = declaration.matcher(text);
    return label.find()
        ? Optional.ofNullable(Charset.forName(label.group(1), null))
        : Optional.empty();
  }
}
