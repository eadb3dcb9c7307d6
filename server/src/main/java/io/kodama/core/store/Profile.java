package io.kodama.core.store;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A user's public profile, apart from the names. Fields that the user has not set are null.
 *
 * @param reading the pronunciation of the name, in kana or Latin letters
 * @param pictureId the ID of the current avatar; each avatar has a different ID
 * @param details includes the phone number, which guests must not see
 * @param bot whether it is a bot account
 * @param deactivated whether the account is deactivated; false for a deleted user
 * @param guest whether it is a guest account
 */
public record Profile(
    @Nullable String reading,
    @Nullable Status status,
    @Nullable WorkingHours workingHours,
    @Nullable String pictureId,
    ProfileDetails details,
    boolean bot,
    boolean deactivated,
    boolean guest) {

  public static final Profile EMPTY =
      new Profile(null, null, null, null, ProfileDetails.EMPTY, false, false, false);

  /** The profile of a guest without any other field. */
  public static final Profile GUEST =
      new Profile(null, null, null, null, ProfileDetails.EMPTY, false, false, true);

  /**
   * A custom status: an emoji, a text or both.
   *
   * @param until when it expires; null if it lasts until changed
   */
  public record Status(@Nullable String emoji, @Nullable String text, @Nullable Instant until) {}

  /**
   * A user's working hours in the user's time zone. They span midnight if the end is before the
   * start.
   */
  public record WorkingHours(Set<DayOfWeek> days, LocalTime from, LocalTime to, ZoneId zone) {

    public WorkingHours {
      days = Set.copyOf(days);
    }
  }
}
