package io.kodama.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.delivery.RoomChange;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class MembershipNotifierTest {

  private static final RoomId ROOM = new RoomId(5);

  private final List<Integer> published = new ArrayList<>();
  private final List<Duration> pauses = new ArrayList<>();
  private final Queue<Runnable> duringPauses = new ArrayDeque<>();
  private int members;

  private final MembershipNotifier notifier =
      new MembershipNotifier(
          id -> Optional.of(new Room(id, RoomType.CHANNEL, "tea", members, 0, 0, Instant.EPOCH)),
          change -> published.add(((RoomChange.Updated) change).room().membersCount()),
          Runnable::run,
          pause -> {
            pauses.add(pause);
            if (!duringPauses.isEmpty()) {
              duringPauses.remove().run();
            }
          });

  private void join(int count) {
    for (int i = 0; i < count; i++) {
      members++;
      notifier.membersChanged(ROOM);
    }
  }

  @Test
  void shouldPublishFirstChangeImmediatelyAndDebounceTheRest() {
    members = 99;
    duringPauses.add(() -> join(50));

    join(1);

    assertThat(published).containsExactly(100, 150);
    assertThat(pauses).containsExactly(Duration.ofSeconds(1), Duration.ofMillis(1_500));
    join(1);
    assertThat(published).containsExactly(100, 150, 151);
  }

  @Test
  void shouldNotPublishUpdatesForLargeRoom() {
    members = MembershipNotifier.MAX_MEMBERS - 1;

    join(2);

    assertThat(published).containsExactly(MembershipNotifier.MAX_MEMBERS);
  }
}
