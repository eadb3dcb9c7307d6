package io.kodama.core.api;

import io.kodama.core.rest.Json;
import io.kodama.core.room.RoomWishes;
import io.kodama.model.Notify;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A member's notification settings for one room. */
public record RoomNotificationsView(@Nullable String level, @Nullable Instant mutedUntil) {

  public static RoomNotificationsView of(RoomWishes wishes) {
    Notify level = wishes.level();
    return new RoomNotificationsView(
        level == null ? null : Json.wireName(level), wishes.mutedUntil());
  }
}
