package io.kodama.core.store;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What others see of somebody besides their names; null for what people do not tell of themselves.
 *
 * @param reading how the name is said, in kana or Latin letters
 * @param pictureId of the present picture; another one has another id
 * @param bot whether it is a program's account
 * @param deactivated whether the account is deactivated; false for a removed user
 */
public record Profile(
    @Nullable String reading,
    @Nullable Status status,
    @Nullable WorkingHours workingHours,
    @Nullable String pictureId,
    boolean bot,
    boolean deactivated) {

  public static final Profile EMPTY = new Profile(null, null, null, null, false, false);

  /**
   * What somebody is doing now: an emoji, a text or both.
   *
   * @param until when it is over; null until it is changed
   */
  public record Status(@Nullable String emoji, @Nullable String text, @Nullable Instant until) {}

  /** When somebody works, by the clock of their zone; beyond midnight where it ends earlier. */
  public record WorkingHours(Set<DayOfWeek> days, LocalTime from, LocalTime to, ZoneId zone) {

    public WorkingHours {
      days = Set.copyOf(days);
    }
  }
}
