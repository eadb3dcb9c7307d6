package io.kodama.feature.linkpreviews;

import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.outbound.HttpClients;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Downloads from untrusted URLs, with limits on size, time and redirects. The egress policy applies
 * to every redirect. Thread-safe; blocks.
 */
final class WebFetcher implements AutoCloseable {
  static final int MAX_REDIRECTS = 5;
  private static final int BUFFER_BYTES = 16 * 1024;
  private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

  /** The expected type of a download, with the number of decompressed bytes that are read. */
  enum Kind {
    PAGE("text/html, application/xhtml+xml, image/*;q=0.8", 1024 * 1024),
    OEMBED("application/json", 64 * 1024),
    IMAGE("image/png, image/jpeg, image/webp, image/gif", 5 * 1024 * 1024);

    private final String accept;
    private final int maxBytes;

    Kind(String accept, int maxBytes) {
      this.accept = accept;
      this.maxBytes = maxBytes;
    }
  }

  /** A response body, with the URL after redirects. */
  @SuppressWarnings("ArrayRecordComponent") // never compared or shared
  record Download(URI url, String contentType, byte[] body) {}

  /** The URL of a page has returned an image, whose body was not read. */
  static final class ImageResponseException extends IOException {
    private static final long serialVersionUID = 1;
  }

  private final EgressPolicy egress;
  private final Duration timeout;
  private @Nullable HttpClient client;

  /**
   * @param timeout covers one download with all its redirects
   */
  WebFetcher(EgressPolicy egress, Duration timeout) {
    this.egress = egress;
    this.timeout = timeout;
  }

  /** Downloads a page or an image. A page over the size limit is truncated, and an image fails. */
  Download fetch(URI url, Kind kind) throws IOException, InterruptedException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    HttpResponse<?> response = transfer(url, kind, body);
    return new Download(response.uri(), contentType(response), body.toByteArray());
  }

  /** Downloads an image to a file without holding it in memory. */
  void saveImage(URI url, Path file) throws IOException, InterruptedException {
    try (OutputStream out = Files.newOutputStream(file)) {
      transfer(url, Kind.IMAGE, out);
    }
  }

  private HttpResponse<?> transfer(URI url, Kind kind, OutputStream out)
      throws IOException, InterruptedException {
    FutureTask<HttpResponse<?>> download = new FutureTask<>(() -> followRedirects(url, kind, out));
    Thread.ofVirtual().name("link-preview-download").start(download);
    try {
      return download.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new IOException("no complete response within " + timeout.toMillis() + " ms", e);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof ImageResponseException image
          ? image
          : new IOException(e.getCause());
    } finally {
      download.cancel(true);
    }
  }

  private HttpResponse<?> followRedirects(URI first, Kind kind, OutputStream out)
      throws IOException, InterruptedException {
    URI url = first;
    for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
      HttpRequest request =
          HttpRequest.newBuilder(requireAllowed(url))
              .header("User-Agent", "Mozilla/5.0 (compatible; Kodama link preview bot)")
              .header("Accept", kind.accept)
              .header("Accept-Encoding", "gzip")
              .build();
      HttpResponse<InputStream> response =
          client().send(request, HttpResponse.BodyHandlers.ofInputStream());
      try (InputStream _ = response.body()) {
        if (!REDIRECTS.contains(response.statusCode())) {
          copyBody(response, kind, out);
          return response;
        }
        url =
            WebUrls.resolve(request.uri(), header(response, "Location"))
                .orElseThrow(() -> new IOException("the redirect has no HTTP or HTTPS URL"));
      }
    }
    throw new IOException("more than " + MAX_REDIRECTS + " redirects");
  }

  /** Public hosts are allowed only over TLS, so their HTTP URLs are upgraded. */
  private URI requireAllowed(URI url) throws IOException {
    if (egress.allows(url)) {
      return url;
    }
    if (url.getScheme().equals("http") && url.getPort() < 0) {
      return requireAllowed(URI.create("https:" + url.getRawSchemeSpecificPart()));
    }
    throw new IOException("the address is not in outbound.allowed-networks");
  }

  private static void copyBody(HttpResponse<InputStream> response, Kind kind, OutputStream out)
      throws IOException {
    String type = contentType(response);
    if (response.statusCode() != 200) {
      throw new IOException("status " + response.statusCode());
    }
    if (kind == Kind.PAGE && isImage(type, response.uri())) {
      throw new ImageResponseException();
    }
    if (kind == Kind.PAGE && !type.isEmpty() && !type.contains("html")) {
      throw new IOException("the response is not HTML");
    }
    boolean compressed = header(response, "Content-Encoding").equalsIgnoreCase("gzip");
    try (InputStream in = compressed ? new GZIPInputStream(response.body()) : response.body()) {
      byte[] buffer = new byte[BUFFER_BYTES];
      int remaining = kind.maxBytes;
      int count;
      while ((count = in.readNBytes(buffer, 0, Math.min(remaining, buffer.length))) > 0) {
        out.write(buffer, 0, count);
        remaining -= count;
      }
      if (kind == Kind.IMAGE && in.read() >= 0) {
        throw new IOException("the image has more than " + kind.maxBytes + " bytes");
      }
    }
  }

  /** Object stores often serve images without their type. */
  private static boolean isImage(String type, URI url) {
    return type.startsWith("image/")
        || ((type.isEmpty() || type.contains("octet-stream"))
            && url.getRawPath().matches("(?i).*\\.(png|jpe?g|gif|webp)"));
  }

  private static String contentType(HttpResponse<?> response) {
    return header(response, "Content-Type").toLowerCase(Locale.ROOT);
  }

  private static String header(HttpResponse<?> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }

  /** Builds the client on first use, because loading the trust store would delay startup. */
  private synchronized HttpClient client() {
    if (client == null) {
      client = HttpClients.create(timeout);
    }
    return client;
  }

  @Override
  public synchronized void close() {
    if (client != null) {
      client.shutdownNow();
    }
  }
}
