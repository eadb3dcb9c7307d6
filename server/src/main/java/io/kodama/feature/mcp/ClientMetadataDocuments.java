package io.kodama.feature.mcp;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.minidev.json.JSONObject;

/**
 * Downloads client ID metadata documents, with which a client uses a URL as its ID instead of
 * registering. Thread-safe; blocks.
 */
final class ClientMetadataDocuments {

  private static final int MAX_CACHED = 256;
  private static final long MAX_CACHE_SECONDS = 3_600;
  private static final Pattern MAX_AGE = Pattern.compile("\\bmax-age=(\\d{1,18})");

  private record Cached(OAuthClient client, Instant expiresAt) {}

  private final BoundedHttpClient http;
  private final EgressPolicy egress;
  private final InstantSource clock;
  private final Cache<String, Cached> cache =
      Caffeine.newBuilder().maximumSize(MAX_CACHED).executor(Runnable::run).build();

  ClientMetadataDocuments(BoundedHttpClient http, EgressPolicy egress, InstantSource clock) {
    this.http = http;
    this.egress = egress;
    this.clock = clock;
  }

  static boolean isDocumentUrl(String clientId) {
    return clientId.startsWith("https://");
  }

  /** Returns the client that a document describes. Failures are not cached. */
  OAuthClient load(String clientId) {
    Cached cached = cache.getIfPresent(clientId);
    if (cached != null && clock.instant().isBefore(cached.expiresAt())) {
      return cached.client();
    }
    HttpResponse<String> response = download(parseUrl(clientId));
    if (response.statusCode() != 200) {
      throw invalid("returned status " + response.statusCode());
    }
    OAuthClient client = parse(clientId, response.body());
    long seconds = cacheSeconds(String.join(",", response.headers().allValues("Cache-Control")));
    if (seconds > 0) {
      cache.put(clientId, new Cached(client, clock.instant().plusSeconds(seconds)));
    }
    return client;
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

  private HttpResponse<String> download(URI url) {
    try {
      if (!egress.allows(url)) {
        throw invalid("has a private address that is not in outbound.allowed-networks");
      }
      return http.call(
          HttpRequest.newBuilder(url)
              .header("Accept", "application/json")
              .header("User-Agent", "Kodama")
              .build());
    } catch (IOException e) {
      throw invalid("could not be downloaded. Check that the server can reach " + url.getHost());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw invalid("was not downloaded because the server is stopping");
    }
  }

  /** Errors never quote the document, which may come from a private network. */
  static OAuthClient parse(String clientId, String document) {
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
      return OAuthClient.of(clientId, OAuthClient.parseMetadata(json), null);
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
