package io.kodama.feature.linkpreviews;

import io.kodama.model.TextSpans;
import java.net.IDN;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Document;

/** Finds and normalizes HTTP and HTTPS URLs. */
final class WebUrls {
  private static final int MAX_LINKS = 3;
  private static final int MAX_LENGTH = 2_048;

  /** Scheme, host, port, and path with query. A URL with credentials does not match. */
  private static final Pattern URL =
      Pattern.compile(
          "(https?)://(\\[[0-9a-f:.]++]|[^/?#:@\\\\]++)(?::(\\d{1,5}))?([/?][^#]*+)?(?:#.*)?",
          Pattern.CASE_INSENSITIVE);

  /** The characters that browsers accept in a path or query and {@link URI} does not. */
  private static final Pattern UNESCAPED =
      Pattern.compile("[^\\w\\-.~!$&'()*+,;=:@/?%]|%(?!\\p{XDigit}{2})");

  private WebUrls() {}

  /** Returns the first three distinct links of a message as they are written, except in code. */
  static List<String> in(String content) {
    return TextSpans.in(content).stream()
        .filter(span -> span.kind() == TextSpans.Kind.ADDRESS)
        .map(span -> content.substring(span.from(), span.to()))
        .filter(url -> URL.matcher(url).matches())
        .distinct()
        .limit(MAX_LINKS)
        .toList();
  }

  /** Returns the ASCII form of a URL without its fragment, or empty if it cannot be requested. */
  static Optional<URI> parse(String text) {
    return parse(text, MAX_LENGTH);
  }

  static Optional<URI> parse(String text, int maxLength) {
    Matcher url = URL.matcher(text);
    if (text.length() > maxLength || !url.matches()) {
      return Optional.empty();
    }
    String scheme = url.group(1).toLowerCase(Locale.ROOT);
    String port = url.group(3) == null ? "" : ":" + url.group(3);
    String path =
        UNESCAPED
            .matcher(Objects.requireNonNullElse(url.group(4), "/"))
            .replaceAll(
                match ->
                    HexFormat.of()
                        .withPrefix("%")
                        .withUpperCase()
                        .formatHex(match.group().getBytes(StandardCharsets.UTF_8)));
    try {
      return Optional.of(URI.create(scheme + "://" + IDN.toASCII(url.group(2)) + port + path))
          .filter(uri -> uri.getHost() != null && uri.getPort() <= 65_535);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Returns whether a parsed URL is at or below another, over either HTTP or HTTPS. */
  static boolean isWithin(URI url, URI base) {
    return toPrefix(url).startsWith(toPrefix(base));
  }

  private static String toPrefix(URI url) {
    int port = url.getPort() == 80 || url.getPort() == 443 ? -1 : url.getPort();
    String path = url.getRawPath();
    return url.getHost().toLowerCase(Locale.ROOT)
        + ":"
        + port
        + path
        + (path.endsWith("/") ? "" : "/");
  }

  /** Resolves a redirect target or an image URL, which may be relative. */
  static Optional<URI> resolve(URI base, String reference) {
    return reference.isBlank() || reference.length() > MAX_LENGTH
        ? Optional.empty()
        : parse(
            Document.createShell(base.toString())
                .appendElement("a")
                .attr("href", reference.strip())
                .absUrl("href"));
  }
}
