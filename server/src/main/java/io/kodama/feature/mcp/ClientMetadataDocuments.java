package io.kodama.feature.mcp;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.minidev.json.JSONObject;

/**
 * Downloads client ID metadata documents, with which a client uses a URL as its ID instead of
 * registering. Thread-safe; blocks.
 */
final class ClientMetadataDocuments {

  private static final int MAX_CACHED_CHARS =
      Math.min(2 << 20, HeapShare.OAUTH_CLIENT_CACHE.count(Character.BYTES));
  private static final long MAX_CACHE_SECONDS = 3_600;
  private static final Pattern MAX_AGE = Pattern.compile("\\bmax-age=(\\d{1,18})");

  /** How long an expired document is used while it cannot be downloaded. */
  private static final Duration MAX_STALENESS = Duration.ofDays(7);

  private record Cached(String document, Instant expiresAt) {}

  record Response(int status, String cacheControl, String body) {}

  /** Sends the request for a document. */
  interface Downloader {
    Response get(URI url) throws IOException;
  }

  private final Downloader downloader;
  private final InstantSource clock;
  private final Cache<String, Cached> cache =
      Caffeine.newBuilder()
          .maximumWeight(MAX_CACHED_CHARS)
          .weigher((String id, Cached cached) -> id.length() + cached.document().length())
          .executor(Runnable::run)
          .build();

  ClientMetadataDocuments(BoundedHttpClient http, EgressPolicy egress, InstantSource clock) {
    this(url -> download(http, egress, url), clock);
  }

  ClientMetadataDocuments(Downloader downloader, InstantSource clock) {
    this.downloader = downloader;
    this.clock = clock;
  }

  static boolean isDocumentUrl(String clientId) {
    return clientId.startsWith("https://");
  }

  /**
   * Returns the client that a document describes. If the download fails, uses the last valid one.
   */
  OAuthClient load(String clientId, List<URI> customUris) {
    Cached cached = cache.getIfPresent(clientId);
    if (cached != null && clock.instant().isBefore(cached.expiresAt())) {
      return parse(clientId, cached.document(), customUris);
    }
    URI url = parseUrl(clientId);
    Response response;
    try {
      response = downloader.get(url);
    } catch (IOException e) {
      return loadStale(
          clientId,
          customUris,
          "could not be downloaded. Check that the server can reach " + url.getHost());
    }
    if (Set.of(200, 404, 410).contains(response.status())) {
      cache.invalidate(clientId); // The publisher has replaced or withdrawn it.
    }
    if (response.status() != 200) {
      return loadStale(clientId, customUris, "returned status " + response.status());
    }
    OAuthClient client = parse(clientId, response.body(), customUris);
    if (!response.cacheControl().toLowerCase(Locale.ROOT).contains("no-store")) {
      cache.put(
          clientId,
          new Cached(
              response.body(), clock.instant().plusSeconds(cacheSeconds(response.cacheControl()))));
    }
    return client;
  }

  private OAuthClient loadStale(String clientId, List<URI> customUris, String problem) {
    Cached cached = cache.getIfPresent(clientId);
    if (cached == null || clock.instant().isAfter(cached.expiresAt().plus(MAX_STALENESS))) {
      throw invalid(
          problem
              + ". An administrator can set mcp.client-metadata-documents to false, so that clients register instead");
    }
    return parse(clientId, cached.document(), customUris);
  }

  private static URI parseUrl(String clientId) {
    URI url = OAuthException.parseOrThrow(OAuth2Error.INVALID_CLIENT, () -> URI.create(clientId));
    if (!RedirectUris.isAllowed(url)
        || url.getPath().length() < 2
        || url.getPath().matches(".*/\\.\\.?(/.*)?")) {
      throw invalid("needs a URL with a path, and without dot segments, credentials or a fragment");
    }
    return url;
  }

  private static Response download(BoundedHttpClient http, EgressPolicy egress, URI url)
      throws IOException {
    try {
      if (!egress.allows(url)) {
        throw invalid("has a private address that is not in outbound.allowed-networks");
      }
      HttpResponse<String> response =
          http.call(
              HttpRequest.newBuilder(url)
                  .header("Accept", "application/json")
                  .header("User-Agent", "Kodama")
                  .build());
      return new Response(
          response.statusCode(),
          String.join(",", response.headers().allValues("Cache-Control")),
          response.body());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw invalid("was not downloaded because the server is stopping");
    }
  }

  /** Errors never quote the document, which may come from a private network. */
  static OAuthClient parse(String clientId, String document, List<URI> customUris) {
    if (Json.isTooComplex(document)) {
      throw invalid("has too many values or levels");
    }
    try {
      JSONObject json = JSONObjectUtils.parse(document);
      if (!clientId.equals(json.get("client_id")) || !(json.get("client_name") instanceof String)) {
        throw invalid("must have its own URL as client_id, and a client_name");
      }
      if (!canBePublicClient(json)) {
        throw invalid("must support the token endpoint authentication method none");
      }
      return OAuthClient.of(clientId, OAuthClient.parseMetadata(json), null, customUris);
    } catch (ParseException | IllegalArgumentException e) {
      throw invalid("is malformed");
    }
  }

  /** ChatGPT prefers {@code private_key_jwt}, and lists {@code none} as an alternative. */
  private static boolean canBePublicClient(JSONObject json) {
    return "none".equals(json.getOrDefault("token_endpoint_auth_method", "none"))
        || (json.get("token_endpoint_auth_methods_supported") instanceof List<?> methods
            && methods.contains("none"));
  }

  static long cacheSeconds(String cacheControl) {
    String directives = cacheControl.toLowerCase(Locale.ROOT);
    Matcher maxAge = MAX_AGE.matcher(directives);
    return maxAge.find() && !directives.contains("no-store") && !directives.contains("no-cache")
        ? Math.min(Long.parseLong(maxAge.group(1)), MAX_CACHE_SECONDS)
        : 0;
  }

  private static OAuthException invalid(String problem) {
    return new OAuthException(
        OAuth2Error.INVALID_CLIENT, "The client ID metadata document " + problem + ".");
  }
}
