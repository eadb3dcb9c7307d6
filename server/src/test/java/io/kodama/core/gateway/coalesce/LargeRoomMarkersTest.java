package io.kodama.core.gateway.coalesce;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore.HeadVersion;
import io.kodama.core.store.RoomStore.OpenedRoom;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LargeRoomMarkersTest {

  private static final OpenedRoom ROOM =
      new OpenedRoom(new HeadVersion(RoomHead.START, 0, 77), 100, List.of());

  private final LargeRoomMarkers markers = new LargeRoomMarkers(ROOM, Instant.EPOCH);

  @Test
  void shouldKeepTheHighestMarkersOfTwoDifferentUsers() {
    assertThat(
            Stream.of(read(1, 5), read(1, 6), read(1, 4), read(2, 3), read(3, 3), read(2, 7))
                .map(markers::onRead))
        .containsExactly(true, true, false, true, false, true);
    assertThat(markers.highest()).containsExactly(read(2, 7), read(1, 6));
  }

  @Test
  void shouldMergeSignalsThatRaceWithTheLoad() {
    markers.onRead(read(1, 9));
    markers.load(List.of(read(2, 8), read(1, 7)));

    assertThat(markers.highest()).containsExactly(read(1, 9), read(2, 8));
    assertThat(markers.onRead(read(2, 8))).isTrue();
  }

  @Test
  void shouldNotLetARemovedMemberSuppressFrames() {
    markers.onRead(read(1, 9));
    markers.onRead(read(2, 9));

    markers.onMembersRemoved(List.of(new UserId(2)));

    assertThat(markers.onRead(read(3, 9))).isTrue();
  }

  @Test
  void shouldBeCurrentFromTheLoadUntilItExpires() {
    assertThat(markers.isCurrent(ROOM, Instant.EPOCH)).isFalse();
    markers.load(List.of());
    assertThat(markers.isCurrent(ROOM, Instant.EPOCH)).isTrue();
    assertThat(markers.isCurrent(ROOM, Instant.EPOCH.plus(LargeRoomMarkers.MAX_AGE))).isFalse();
  }

  private static ReadMarker read(long user, long seq) {
    return new ReadMarker(new RoomId(1), new UserId(user), seq);
  }
}
