package io.kodama.bench.workday;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoomLayoutTest {

  @Test
  void shouldGiveUserTheRoomSizesOfTheWorkload() {
    Map<Integer, Long> roomsBySize =
        RoomLayout.of(2000, 1).stream()
            .filter(room -> room.members().contains(7))
            .collect(groupingBy(room -> room.members().size(), counting()));

    assertThat(roomsBySize).isEqualTo(Map.of(2000, 1L, 500, 2L, 100, 4L, 20, 8L, 4, 10L));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5, 333, 1000})
  void shouldPutEveryUserInOneRoomOfEachSlot(int users) {
    Map<Integer, List<RoomLayout.Members>> bySlot =
        RoomLayout.of(users, 1).stream().collect(groupingBy(RoomLayout.Members::slot));

    assertThat(bySlot).hasSize(25);
    for (List<RoomLayout.Members> rooms : bySlot.values()) {
      assertThat(rooms).allSatisfy(room -> assertThat(room.members()).hasSizeGreaterThan(1));
      assertThat(rooms.stream().flatMap(room -> room.members().stream()).sorted().toList())
          .isEqualTo(IntStream.range(0, users).boxed().toList());
    }
  }

  @Test
  void shouldDependOnlyOnSeed() {
    assertThat(RoomLayout.of(100, 1))
        .isEqualTo(RoomLayout.of(100, 1))
        .isNotEqualTo(RoomLayout.of(100, 2));
  }

  @Test
  void shouldStoreExactlyTheRequestedMessages() {
    assertThat(Team.rooms(1000, 1_000_003).stream().mapToInt(TeamRoom::history).sum())
        .isEqualTo(1_000_003);
  }

  @Test
  void shouldGiveEveryRoomThreadAndUnreadMessage() {
    for (TeamRoom room : Team.rooms(100, 1)) {
      assertThat(room.threads()).isPositive();
      assertThat(room.members())
          .allMatch(user -> room.initialReadSeq(user) < room.history())
          .containsAll(room.followers(TeamRoom.rootSeq(0)));
    }
  }

  @Test
  void shouldKeepRoomsWithinOneDepartment() {
    int size = Team.DEPARTMENT_SIZE;

    assertThat(RoomLayout.of(3 * size, size, 1))
        .filteredOn(room -> room.slot() > 0)
        .hasSize(3 * 1472)
        .allMatch(room -> room.members().getFirst() / size == room.members().getLast() / size);
  }
}
