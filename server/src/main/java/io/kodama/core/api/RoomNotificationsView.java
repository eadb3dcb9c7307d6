package io.kodama.core.api;

import io.kodama.core.rest.ApiJson;
import io.kodama.core.room.RoomNotificationSettings;
import io.kodama.model.NotificationLevel;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A member's notification settings for one room. */
public record RoomNotificationsView(@Nullable String level, @Nullable Instant mutedUntil) {

  public static RoomNotificationsView of(RoomNotificationSettings settings) {
    NotificationLevel level = settings.level();
    return new RoomNotificationsView(
        level == null ? null : ApiJson.wireName(level), settings.mutedUntil());
  }
}
