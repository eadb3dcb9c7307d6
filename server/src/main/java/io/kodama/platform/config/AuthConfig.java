package io.kodama.platform.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Accounts and tokens.
 *
 * @param keyFile the signing keys (a JWK set), created on first start if absent; the first key
 *     signs and all verify
 * @param accessTtl the lifetime of an access token
 * @param refreshTtl the lifetime of an unused refresh token
 * @param apiKey a configured API key, in addition to those created with the command line
 * @param admins the usernames of administrators
 * @param login the rate limit for sign-ins and registrations, per address and per username
 * @param rooms the rate limit for room creation, per user
 */
public record AuthConfig(
    Path keyFile,
    Duration accessTtl,
    Duration refreshTtl,
    Optional<String> apiKey,
    List<String> admins,
    Rate login,
    Rate rooms) {

  /** Omits the API key. */
  @Override
  public String toString() {
    return "AuthConfig[keyFile="
        + keyFile
        + ", accessTtl="
        + accessTtl
        + ", refreshTtl="
        + refreshTtl
        + "]";
  }
}
