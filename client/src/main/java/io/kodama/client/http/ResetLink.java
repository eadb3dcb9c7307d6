package io.kodama.client.http;

import java.time.Instant;

/**
 * A single-use password reset link.
 *
 * @param url the web app page that accepts the code
 */
public record ResetLink(String code, String url, Instant expiresAt) {

  /** Omits the code to keep it out of logs. */
  @Override
  public String toString() {
    return "ResetLink[expiresAt=" + expiresAt + "]";
  }
}
