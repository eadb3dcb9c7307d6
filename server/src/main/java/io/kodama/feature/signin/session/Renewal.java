package io.kodama.feature.signin.session;

import io.kodama.model.UserId;

/** What came of a refresh token exchange. */
public sealed interface Renewal {
  record Granted(Grant grant) implements Renewal {}

  /** Unknown, expired or revoked. */
  record Refused() implements Renewal {}

  /** Used a second time: somebody has a copy, and the family is revoked now. */
  record Reused(UserId userId) implements Renewal {}
}
