package io.kodama.feature.integrations.bots;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.RequestFields;
import io.kodama.feature.integrations.bots.BotFeatures.RequestUrl;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The request URLs of a manifest.
 *
 * @param main see {@link SlackManifest#url}
 * @param others those on the main URL's host or on a placeholder are paths, so that they follow the
 *     bot's URL
 */
record ManifestUrls(@Nullable String main, @Nullable String placeholder, List<RequestUrl> others) {
  static final ManifestUrls SOCKET_MODE = new ManifestUrls("", null, List.of());

  /** A stranger may own such a host, so it must not receive messages. */
  private static final Pattern PLACEHOLDER_HOST =
      Pattern.compile(
          "(?i)\\b(todo|x{3,}|placeholder|(change|replace)-?me|your(app|bot|domain|host|server|site|url)?|my-?domain)\\b"
              + "|^(www\\.)?(example|ngrok(-free)?)\\.\\w+$");

  private static final Pattern ORIGIN = Pattern.compile("^(\\w++://)?[^/]*+");

  /** The first URL that is not empty becomes the main one. */
  static ManifestUrls of(String events, List<RequestUrl> interactions) {
    List<String> all =
        Stream.concat(Stream.of(events), interactions.stream().map(RequestUrl::url))
            .filter(url -> !url.isEmpty())
            .toList();
    String main = all.isEmpty() ? "" : all.getFirst();
    List<RequestUrl> others = new ArrayList<>();
    for (RequestUrl one : interactions) {
      String url = one.url();
      String path = url.substring(originOf(url).length());
      if (url.equals(main)) {
        continue;
      }
      if (isUsable(url) && (path.isEmpty() || !originOf(url).equals(originOf(main)))) {
        others.add(one);
      } else if (!path.isEmpty() && isUsable("https://host" + path)) {
        others.add(new RequestUrl(one.command(), path));
      }
    }
    return new ManifestUrls(
        isUsable(main) ? main : null,
        all.stream().filter(url -> !isUsable(url)).findFirst().orElse(null),
        others);
  }

  private static String originOf(String url) {
    return ORIGIN.matcher(url).results().findFirst().orElseThrow().group();
  }

  private static boolean isUsable(String url) {
    try {
      return !PLACEHOLDER_HOST.matcher(URI.create(RequestFields.url(url)).getHost()).find();
    } catch (ApiException invalid) {
      return false;
    }
  }
}
