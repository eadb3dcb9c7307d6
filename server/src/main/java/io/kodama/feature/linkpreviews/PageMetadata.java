package io.kodama.feature.linkpreviews;

import java.net.URI;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The description of a page: from Open Graph, Twitter tags, oEmbed or the standard tags. */
record PageMetadata(
    @Nullable String title,
    @Nullable String description,
    @Nullable String site,
    Optional<URI> image) {
  private static final int MAX_TITLE = 200;
  private static final int MAX_DESCRIPTION = 300;
  private static final int MAX_SITE = 100;

  /** White space, controls, lone surrogates and bidirectional overrides. */
  private static final Pattern SEPARATORS =
      Pattern.compile("[\\s\\p{Cc}\\p{Cs}\\x{2028}-\\x{202E}\\x{2066}-\\x{2069}]+");

  static PageMetadata of(PageTags page, OEmbed embed) {
    return new PageMetadata(
        firstText(MAX_TITLE, page.cardTitle(), embed.title(), page.title()),
        firstText(
            MAX_DESCRIPTION,
            page.get("og:description", "twitter:description"),
            page.get("description"),
            embed.author()),
        firstText(MAX_SITE, page.get("og:site_name"), embed.provider()),
        page.image().or(embed::image));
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
