package io.kodama.feature.signin.session;

import io.kodama.model.UserId;

/** What came of a refresh token exchange. */
public sealed interface Renewal {
  record Granted(Grant grant) implements Renewal {}

  /** The token is unknown, expired or revoked. */
  record Refused() implements Renewal {}

  /** The token was used twice, which indicates a stolen copy. Its family is now revoked. */
  record Reused(UserId userId) implements Renewal {}
}
