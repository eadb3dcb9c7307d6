package io.kodama.core.rest;

import java.util.Optional;

/** Builds public URLs of the web app and the API. */
public final class PublicUrls {

  private final Optional<String> publicUrl;
  private final String basePath;

  /**
   * @param publicUrl the server's public URL; if empty, it is derived from each request
   * @param basePath the prefix of all public paths
   */
  public PublicUrls(Optional<String> publicUrl, String basePath) {
    this.publicUrl = publicUrl;
    this.basePath = basePath;
  }

  /** Returns the public path of an API route. */
  public String apiPath(String path) {
    return basePath + Api.BASE + path;
  }

  public String invitation(ApiRequest request, String code) {
    return baseUrl(request) + "/invite/" + code;
  }

  /** Returns the absolute URL of an API route. */
  public String apiUrl(ApiRequest request, String path) {
    return baseUrl(request) + Api.BASE + path;
  }

  public String passwordReset(ApiRequest request, String code) {
    return baseUrl(request) + "/reset/" + code;
  }

  /** Returns the redirect URI for an identity provider. */
  public String redirectUri(ApiRequest request, String provider) {
    return baseUrl(request) + "/sign-in/" + provider;
  }

  /** Returns the origin (scheme, host and port) to which browsers bind passkeys. */
  public String origin(ApiRequest request) {
    String base = baseUrl(request);
    return base.substring(0, base.length() - basePath.length());
  }

  /** Returns the server's public base URL. */
  public String baseUrl(ApiRequest request) {
    return publicUrl.orElse(request.server() + basePath);
  }
}
