package io.kodama.feature.slack.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.model.Message;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlackTimestampsIT {
  private final ApiFixture fixture = ApiFixture.shared();
  private final SlackTimestamps timestamps = new SlackTimestamps(fixture.stores());

  @Test
  void shouldResolveAMessageAfterMillionsMore() {
    ApiUser user = fixture.createUser();
    RoomId id = fixture.createGroup(user);
    ApiFixture.sendMessages(user, id, 3);
    String ts = timestamps.of(id, 2);

    for (long lastSeq : List.of(3L, 1_000_001L, 1_000_002L, 7_500_000L)) {
      Room room = new Room(id, RoomType.GROUP, null, 1, lastSeq, 0, Instant.EPOCH);
      assertThat(timestamps.find(room, ts).map(Message::content)).contains("m2");
      assertThat(timestamps.find(room, "1500000000.000002")).isEmpty();
      assertThat(timestamps.find(room, "0")).isEmpty();
    }
  }
}
