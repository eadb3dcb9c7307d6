package io.kodama.feature.importexport.imports;

import io.kodama.platform.outbound.HttpClients;
import io.kodama.platform.outbound.ResponseStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Opens message attachments, either from the export or by downloading them from one configured
 * host. Whatever URLs the export contains, only that host and its redirect targets are contacted,
 * and the token is sent only to that host. Not thread-safe.
 */
public final class ImportFileFetcher {

  /** Reads only files that are included in the export. */
  public static final ImportFileFetcher NONE = new ImportFileFetcher(null, "");

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int MAX_REDIRECTS = 5;
  private static final Set<String> LOOPBACK_HOSTS = Set.of("localhost", "127.0.0.1", "[::1]");

  /** Maps a host to the domain that serves its public images. */
  private static final Map<String, String> CDN_DOMAINS = Map.of("slack.com", "slack-edge.com");

  private final @Nullable String host;
  private final String token;
  private @Nullable HttpClient client;

  /**
   * @param host the host to download from, including its subdomains; null for none
   */
  public ImportFileFetcher(@Nullable String host, String token) {
    this.host = host == null ? null : host.toLowerCase(Locale.ROOT);
    this.token = token;
  }

  /** Returns true if the file is in the export or may be downloaded. */
  boolean isAvailable(SourceFile file) {
    return file.path() != null || (file.url() != null && isAllowedUrl(file.url()));
  }

  private boolean isAllowedUrl(String url) {
    try {
      URI address = URI.create(url);
      return isTokenHost(address) || (host != null && matchesHost(CDN_DOMAINS.get(host), address));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** Returns true if the token may be sent to this URL. */
  private boolean isTokenHost(URI address) {
    return matchesHost(host, address);
  }

  private static boolean matchesHost(@Nullable String server, URI address) {
    String requestHost =
        address.getHost() == null ? "" : address.getHost().toLowerCase(Locale.ROOT);
    return server != null
        && (requestHost.equals(server) || requestHost.endsWith("." + server))
        && ("https".equals(address.getScheme())
            || ("http".equals(address.getScheme()) && LOOPBACK_HOSTS.contains(requestHost)));
  }

  InputStream open(ImportSource source, SourceFile file) throws IOException {
    if (file.path() != null) {
      return source
          .open(file.path())
          .orElseThrow(() -> new FileNotFoundException("it is not in the export"));
    }
    return download(file);
  }

  InputStream download(SourceFile file) throws IOException {
    URI address = URI.create(String.valueOf(file.url()));
    for (int redirects = 0; redirects < MAX_REDIRECTS; redirects++) {
      HttpResponse<InputStream> response = get(address);
      int status = response.statusCode();
      if (status == 200
          && (!isHtml(response) || file.name().toLowerCase(Locale.ROOT).matches(".*\\.html?"))) {
        return response.body();
      }
      response.body().close();
      if (status == 200) {
        throw new IOException(
            address.getHost() + " returned a web page instead of the file; check the token");
      }
      Optional<String> next = response.headers().firstValue("Location");
      if (status / 100 != 3 || next.isEmpty()) {
        throw new IOException("%s returned HTTP %d".formatted(address.getHost(), status));
      }
      address = redirect(address, next.get());
      if (!isTokenHost(address) && !"https".equals(address.getScheme())) {
        throw new IOException(host + " redirects to " + address.getHost() + " without HTTPS");
      }
    }
    throw new IOException(host + " redirects too many times");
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
  private static boolean isHtml(HttpResponse<?> response) {
    return response.headers().firstValue("Content-Type").orElse("").startsWith("text/html");
  }

  private HttpResponse<InputStream> get(URI address) throws IOException {
    if (client == null) {
      client = HttpClients.create(TIMEOUT);
    }
    try {
      HttpRequest.Builder request = HttpRequest.newBuilder(address).timeout(TIMEOUT);
      if (isTokenHost(address)) {
        request.header("Authorization", "Bearer " + token);
      }
      return client.send(request.build(), _ -> new ResponseStream(TIMEOUT));
    } catch (ConnectException e) {
      throw new IOException("cannot connect to " + address.getHost(), e);
    } catch (IllegalArgumentException e) {
      throw new IOException("the URL or the token is not valid", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
