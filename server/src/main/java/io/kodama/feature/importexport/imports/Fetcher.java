package io.kodama.feature.importexport.imports;

import io.kodama.feature.importexport.imports.SourceMessage.SourceFile;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Opens message attachments, either from the export or by downloading them from one configured
 * host. Whatever URLs the export contains, only that host and its redirect targets are contacted,
 * and the token is sent only to that host. Not thread-safe.
 */
public final class Fetcher {

  /** Reads only files that are included in the export. */
  public static final Fetcher NONE = new Fetcher(null, "");

  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int MOST_TURNS = 5;
  private static final Set<String> HERE = Set.of("localhost", "127.0.0.1", "[::1]");

  /** Maps a host to the domain that serves its public images. */
  private static final Map<String, String> BESIDE = Map.of("slack.com", "slack-edge.com");

  private final @Nullable String host;
  private final String token;

  /**
   * @param host the host to download from, including its subdomains; null for none
   */
  public Fetcher(@Nullable String host, String token) {
    this.host = host == null ? null : host.toLowerCase(Locale.ROOT);
    this.token = token;
  }

  /** Returns true if the file is in the export or may be downloaded. */
  boolean isWithin(SourceFile file) {
    return file.path() != null || (file.url() != null && mayAsk(file.url()));
  }

  private boolean mayAsk(String url) {
    try {
      URI address = URI.create(url);
      return isKnown(address) || (host != null && isOf(BESIDE.get(host), address));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** Returns true if the token may be sent to this URL. */
  private boolean isKnown(URI address) {
    return isOf(host, address);
  }

  private static boolean isOf(@Nullable String server, URI address) {
    String asked = address.getHost() == null ? "" : address.getHost().toLowerCase(Locale.ROOT);
    return server != null
        && (asked.equals(server) || asked.endsWith("." + server))
        && ("https".equals(address.getScheme())
            || ("http".equals(address.getScheme()) && HERE.contains(asked)));
  }

  InputStream open(Source source, SourceFile file) throws IOException {
    if (file.path() != null) {
      return source
          .open(file.path())
          .orElseThrow(() -> new FileNotFoundException("it is not in the export"));
    }
    URI address = URI.create(String.valueOf(file.url()));
    for (int turn = 0; turn < MOST_TURNS; turn++) {
      HttpURLConnection call = call(address);
      int status = call.getResponseCode();
      String next = call.getHeaderField("Location");
      if (status / 100 == 3 && next != null) {
        address = redirect(address, next);
        call.disconnect();
        if (!isKnown(address) && !"https".equals(address.getScheme())) {
          throw new IOException(host + " sends us to " + address.getHost() + " without HTTPS");
        }
      } else if (status != HttpURLConnection.HTTP_OK) {
        throw new IOException("%s answers %d".formatted(address.getHost(), status));
      } else if (isPage(call) && !file.name().toLowerCase(Locale.ROOT).matches(".*\\.html?")) {
        throw new IOException(address.getHost() + " wants another token");
      } else {
        return call.getInputStream();
      }
    }
    throw new IOException(host + " sends us around");
  }

  /** The error does not quote the URL, which can hold a token. */
  private static URI redirect(URI from, String location) throws IOException {
    try {
      return from.resolve(location);
    } catch (IllegalArgumentException e) {
      throw new IOException(from.getHost() + " redirects to an invalid URL", e);
    }
  }

  /** An unauthorized request receives an HTML sign-in page. */
  private static boolean isPage(HttpURLConnection call) {
    return String.valueOf(call.getContentType()).startsWith("text/html");
  }

  private HttpURLConnection call(URI address) throws IOException {
    HttpURLConnection call = (HttpURLConnection) address.toURL().openConnection();
    call.setInstanceFollowRedirects(false);
    call.setConnectTimeout((int) PATIENCE.toMillis());
    call.setReadTimeout((int) PATIENCE.toMillis());
    if (isKnown(address)) {
      call.setRequestProperty("Authorization", "Bearer " + token);
    }
    return call;
  }
}
