package io.kodama.core.rest;

import java.util.Optional;

/** Builds public URLs of the web app and the API. */
public final class Links {

  private final Optional<String> publicUrl;
  private final String basePath;

  /**
   * @param publicUrl the server's public URL; if empty, it is derived from each request
   * @param basePath the prefix of all public paths
   */
  public Links(Optional<String> publicUrl, String basePath) {
    this.publicUrl = publicUrl;
    this.basePath = basePath;
  }

  /** Returns the public path of an API route. */
  public String api(String path) {
    return basePath + Api.BASE + path;
  }

  public String invitation(Call call, String code) {
    return base(call) + "/invite/" + code;
  }

  /** Returns the URL of an incoming webhook. */
  public String webhook(Call call, String secret) {
    return at(call, "/webhooks/" + secret);
  }

  /** Returns the absolute URL of an API route. */
  public String at(Call call, String path) {
    return base(call) + Api.BASE + path;
  }

  public String newPassword(Call call, String code) {
    return base(call) + "/reset/" + code;
  }

  /** Returns the redirect URI for an identity provider. */
  public String comeback(Call call, String provider) {
    return base(call) + "/sign-in/" + provider;
  }

  /** Returns the origin (scheme, host and port) to which browsers bind passkeys. */
  public String origin(Call call) {
    String base = base(call);
    return base.substring(0, base.length() - basePath.length());
  }

  /** Returns the server's public base URL. */
  private String base(Call call) {
    return publicUrl.orElse(call.server() + basePath);
  }
}
