package io.kodama.feature.invitations;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.user.AccountAccess;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Whether an invitation creates guest accounts.
 *
 * @param guestExpiresIn the seconds from registration until the account is deactivated; null for
 *     never
 */
public record GuestTerms(
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean guest,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long guestExpiresIn) {
  /** The invitation creates regular accounts. */
  public static final GuestTerms NONE = new GuestTerms(false, null);

  public static final int MAX_DAYS = 3_650;

  /** Returns the restrictions of an account that registers now. */
  public AccountAccess accessFrom(Instant now) {
    return new AccountAccess(
        guest, guestExpiresIn == null ? null : now.plusSeconds(guestExpiresIn));
  }
}
