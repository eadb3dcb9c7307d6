package io.kodama.feature.users;

import io.kodama.feature.users.UserSummary.AccountRole;
import io.kodama.feature.users.UserSummary.AccountSource;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The filters and the order of the administrators' user list. A null filter matches all users.
 *
 * @param text any part of a name or email address. Bots match only a text or their role.
 * @param inactiveSince also matches users who were never seen
 */
public record UserSearch(
    String text,
    @Nullable AccountRole role,
    @Nullable Status status,
    @Nullable Boolean twoFactor,
    @Nullable AccountSource source,
    @Nullable Instant activeSince,
    @Nullable Instant inactiveSince,
    Sort sort,
    boolean descending) {

  /** Whether an account can be used. */
  public enum Status {
    ACTIVE,
    DEACTIVATED
  }

  /** The sort key. The user ID breaks ties. */
  public enum Sort {
    CREATED,
    NAME,
    USERNAME,
    ROLE,
    STATUS,
    TWO_FACTOR,
    SOURCE,
    LAST_SEEN
  }
}
