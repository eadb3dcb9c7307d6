package io.kodama.platform.config;

import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which web pages may use this server from a browser: its own always, and those of the origins that
 * are allowed (RFC 6454).
 *
 * @param allowed such as {@code https://shop.example}; {@code *} for all
 */
public record Origins(List<String> allowed) {

  public Origins {
    allowed = List.copyOf(allowed);
  }

  /** Whether every page may. */
  public boolean all() {
    return allowed.contains("*");
  }

  /**
   * Whether a request may come from where it does.
   *
   * @param origin the header of that name; null when no browser page sent it
   * @param host the header of that name: what the server is called there
   */
  public boolean allow(@Nullable String origin, @Nullable String host) {
    if (origin == null || all() || allowed.contains(origin)) {
      return true;
    }
    try {
      return host != null && host.equalsIgnoreCase(URI.create(origin).getAuthority());
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
