package io.kodama.core.rest;

import java.util.Optional;

/** Addresses of the web chat's pages, for people to be sent to. */
public final class Links {

  private final Optional<String> publicUrl;
  private final String basePath;

  /**
   * @param publicUrl where people reach the server; empty: where the caller did
   * @param basePath what stands before all paths there
   */
  public Links(Optional<String> publicUrl, String basePath) {
    this.publicUrl = publicUrl;
    this.basePath = basePath;
  }

  /** A path of the API as somebody outside has to ask for it. */
  public String api(String path) {
    return basePath + Api.BASE + path;
  }

  public String invitation(Call call, String code) {
    return base(call) + "/invite/" + code;
  }

  /** Where programs write. */
  public String webhook(Call call, String secret) {
    return at(call, "/webhooks/" + secret);
  }

  /** A path of the API as a whole address. */
  public String at(Call call, String path) {
    return base(call) + Api.BASE + path;
  }

  public String newPassword(Call call, String code) {
    return base(call) + "/reset/" + code;
  }

  /** Where a company's provider sends people back to. */
  public String comeback(Call call, String provider) {
    return base(call) + "/sign-in/" + provider;
  }

  /** What browsers tie passkeys to: scheme, host and port alone. */
  public String origin(Call call) {
    String base = base(call);
    return base.substring(0, base.length() - basePath.length());
  }

  /** Where people reach the server. */
  private String base(Call call) {
    return publicUrl.orElse(call.server() + basePath);
  }
}
