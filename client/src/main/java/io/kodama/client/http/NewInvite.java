package io.kodama.client.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An invitation to create. Start with {@link #to}. Durations are stored in seconds. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record NewInvite(
    List<String> roomIds,
    @Nullable Long expiresIn,
    @Nullable Integer uses,
    @Nullable Boolean guest,
    @Nullable Long guestExpiresIn) {

  /** Returns an invitation to rooms in which the caller may add members. */
  public static NewInvite to(List<String> roomIds) {
    return new NewInvite(roomIds, null, null, null, null);
  }

  /** Sets the invitation's lifetime: up to 30 days, or null for 7 days. */
  public NewInvite expiringIn(@Nullable Duration lifetime) {
    return new NewInvite(roomIds, seconds(lifetime), uses, guest, guestExpiresIn);
  }

  /** Sets the maximum number of uses: up to 10,000, or null for unlimited. */
  public NewInvite limitedTo(@Nullable Integer maxUses) {
    return new NewInvite(roomIds, expiresIn, maxUses, guest, guestExpiresIn);
  }

  /**
   * Makes new accounts guests. The invitation needs at least one room.
   *
   * @param accountLifetime the time from registration until deactivation, or null for unlimited
   */
  public NewInvite forGuests(@Nullable Duration accountLifetime) {
    return new NewInvite(roomIds, expiresIn, uses, true, seconds(accountLifetime));
  }

  private static @Nullable Long seconds(@Nullable Duration duration) {
    return duration == null ? null : duration.toSeconds();
  }
}
