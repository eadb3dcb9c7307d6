package io.kodama.feature.notifications.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.RoomHead;
import io.kodama.feature.notifications.store.MessageConsumer.Backlog;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Contract for every consumer of committed messages. */
public abstract class MessageConsumerContractTest {

  private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
  private static final Instant LATER = NOW.plus(Duration.ofMinutes(1));

  protected abstract MessageConsumer consumer();

  /** Creates a consumed room with the given number of messages. */
  protected abstract RoomId room(int messages);

  /** Changes the first message of a room. */
  protected abstract void change(RoomId room);

  private Optional<Backlog> find(RoomId room) {
    return consumer().listBacklogs().stream()
        .filter(backlog -> backlog.roomId().equals(room))
        .findFirst();
  }

  private Backlog backlogOf(RoomId room) {
    return find(room).orElseThrow();
  }

  private static RoomHead head(long seq, long rev) {
    return new RoomHead(seq, rev);
  }

  @Test
  void shouldReportBacklogUntilCheckpointAdvances() {
    RoomId room = room(3);
    assertThat(backlogOf(room)).isEqualTo(new Backlog(room, head(0, 0), head(3, 0)));

    consumer().advance(Map.of(room, head(2, 0)));
    assertThat(backlogOf(room)).isEqualTo(new Backlog(room, head(2, 0), head(3, 0)));
    assertThat(backlogOf(room).remaining()).isEqualTo(1);

    consumer().advance(Map.of(room, head(3, 0)));
    assertThat(find(room)).isEmpty();
  }

  @Test
  void shouldReportChangesAsBacklog() {
    RoomId room = room(1);
    consumer().advance(Map.of(room, head(1, 0)));
    change(room);
    change(room);

    assertThat(backlogOf(room)).isEqualTo(new Backlog(room, head(1, 0), head(1, 2)));

    consumer().advance(Map.of(room, head(1, 2)));
    assertThat(find(room)).isEmpty();
  }

  @Test
  void shouldNeverMoveCheckpointBack() {
    RoomId room = room(3);
    change(room);

    consumer().advance(Map.of(room, head(2, 1)));
    consumer().advance(Map.of(room, head(1, 0)));

    assertThat(backlogOf(room).checkpoint()).isEqualTo(head(2, 1));
  }

  @Test
  void shouldLeaseRoomToOneConsumerUntilLeaseExpires() {
    Backlog room = backlogOf(room(1));
    Backlog other = backlogOf(room(1));

    assertThat(consumer().acquire(List.of(room), NOW, LATER)).containsExactly(room.roomId());
    assertThat(consumer().acquire(List.of(room, other), NOW, LATER))
        .containsExactly(other.roomId());
    assertThat(consumer().acquire(List.of(room), LATER.plusMillis(1), LATER.plusSeconds(9)))
        .containsExactly(room.roomId());
  }

  @Test
  void shouldReleaseLeaseOnAdvanceAndRejectStaleCheckpoint() {
    RoomId room = room(2);
    Backlog before = backlogOf(room);
    consumer().acquire(List.of(before), NOW, LATER);

    consumer().advance(Map.of(room, head(1, 0)));

    assertThat(consumer().acquire(List.of(before), NOW, LATER)).as("already processed").isEmpty();
    assertThat(consumer().acquire(List.of(backlogOf(room)), NOW, LATER)).containsExactly(room);
  }
}
