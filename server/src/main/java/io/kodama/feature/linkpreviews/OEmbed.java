package io.kodama.feature.linkpreviews;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/** The texts and the image of an oEmbed response. Its {@code html} is never read. */
record OEmbed(String title, String author, String provider, Optional<URI> image) {
  static final OEmbed NONE = new OEmbed("", "", "", Optional.empty());

  private static final Pattern YOUTUBE =
      Pattern.compile(
          "(?i)youtu\\.be/.+|((www|m|music)\\.)?youtube\\.com/(watch|playlist|shorts/.+|live/.+)");

  /** YouTube sends many servers a consent page, which has no tags and no oEmbed link. */
  static Optional<URI> knownEndpoint(URI page) {
    return YOUTUBE.matcher(page.getHost() + page.getRawPath()).matches()
        ? WebUrls.parse(
            "https://www.youtube.com/oembed?format=json&url="
                + URLEncoder.encode(page.toString(), StandardCharsets.UTF_8))
        : Optional.empty();
  }

  static OEmbed parse(byte[] body, URI url) throws IOException {
    JsonNode json = Json.JSON.readTree(body);
    String photo = json.path("type").asText().equals("photo") ? json.path("url").asText("") : "";
    return new OEmbed(
        json.path("title").asText(""),
        json.path("author_name").asText(""),
        json.path("provider_name").asText(""),
        WebUrls.resolve(url, photo)
            .or(() -> WebUrls.resolve(url, json.path("thumbnail_url").asText(""))));
  }
}
