package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.model.Draft;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.SendOptions;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class StreamPushIT {
  @Test
  void shouldNotifyOnceWithTheFinalText() {
    try (NotifierFixture fixture =
        NotifierFixture.manual(Duration.ofMillis(500), Duration.ofSeconds(1))) {
      List<UserId> users = fixture.createUsers(2);
      UserId bot = users.getFirst();
      RoomId room = fixture.room(RoomType.DIRECT, users);
      Draft placeholder =
          new Draft(
              room,
              bot,
              UUID.randomUUID(),
              "text",
              "Writing…",
              fixture.now(),
              null,
              Placement.PLAIN,
              List.of(),
              List.of(),
              SendOptions.STREAMING.toExtras(),
              null,
              false);
      fixture.messages.append(List.of(placeholder));
      settle(fixture);
      assertThat(fixture.service.sent).isEmpty();

      fixture.change(
          room, 1, bot, new Change.FinishStream("The answer", List.of(), null, null, false));
      settle(fixture);
      fixture.change(room, 1, bot, new Change.Pin(true));
      settle(fixture);

      assertThat(fixture.service.sent)
          .extracting(PushNotification::body)
          .containsExactly("The answer");
    }
  }

  /** Runs past the grace period and the cooldown. */
  private static void settle(NotifierFixture fixture) {
    Instant end = fixture.now().plusSeconds(3);
    fixture.runUntil(() -> fixture.now().isAfter(end));
  }
}
