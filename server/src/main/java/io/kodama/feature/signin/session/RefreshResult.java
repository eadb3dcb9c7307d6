package io.kodama.feature.signin.session;

import io.kodama.model.UserId;

/** The result of a refresh token exchange. */
public sealed interface RefreshResult {
  record Granted(SessionTokens grant) implements RefreshResult {}

  /** The token is unknown, expired or revoked. */
  record Rejected() implements RefreshResult {}

  /** The token was used twice, which indicates a stolen copy. Its family is now revoked. */
  record Reused(UserId userId) implements RefreshResult {}
}
