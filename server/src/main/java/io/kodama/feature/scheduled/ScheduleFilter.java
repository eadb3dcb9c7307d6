package io.kodama.feature.scheduled;

import io.kodama.model.RoomId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Selects scheduled messages. Null matches everything, and the times are inclusive. */
public record ScheduleFilter(
    @Nullable RoomId room, @Nullable Instant oldest, @Nullable Instant latest) {
  static final ScheduleFilter ALL = new ScheduleFilter(null, null, null);
}
