package io.kodama.platform.config;

import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The origins (RFC 6454) that may use this server from a browser. The server's own origin is always
 * allowed.
 *
 * @param allowed origins such as {@code https://shop.example}, or {@code *} for all
 */
public record AllowedOrigins(List<String> allowed) {

  public AllowedOrigins {
    allowed = List.copyOf(allowed);
  }

  /** Returns whether every origin is allowed. */
  public boolean allowsAll() {
    return allowed.contains("*");
  }

  /**
   * Returns whether a request's origin is allowed.
   *
   * @param origin the {@code Origin} header; null if the request is not from a web page
   * @param host the {@code Host} header
   */
  public boolean allows(@Nullable String origin, @Nullable String host) {
    if (origin == null || allowsAll() || allowed.contains(origin)) {
      return true;
    }
    try {
      return host != null && host.equalsIgnoreCase(URI.create(origin).getAuthority());
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
