package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.PendingSyncs.Request;
import io.kodama.client.frame.ServerFrame.SyncPage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PendingSyncsTest {

  private final PendingSyncs syncs = new PendingSyncs();

  @Test
  void shouldAllowOneRequestPerRoomAndFourInTotal() {
    for (String room : List.of("a", "a", "b", "c", "d", "e")) {
      syncs.schedule(room, 0, 0);
    }

    assertThat(openRooms(0)).containsExactly("a", "b", "c", "d");
    syncs.onResponse("b");
    assertThat(openRooms(0)).containsExactly("e");
    syncs.onResponse("a");
    assertThat(openRooms(0)).containsExactly("a");
  }

  @Test
  void shouldNotSendRequestBeforeItIsDue() {
    syncs.schedule("a", 0, 50);
    syncs.schedule("b", 0, 20);

    assertThat(syncs.next(10)).isNull();
    assertThat(syncs.deadline(10)).isEqualTo(20);
    assertThat(openRooms(20)).containsExactly("b");
    assertThat(syncs.deadline(20)).isEqualTo(50);
    assertThat(openRooms(50)).containsExactly("a");
    assertThat(syncs.deadline(50)).isEqualTo(Outbox.NEVER);
  }

  @Test
  void shouldMatchRejectionWithoutRoomToOldestRequest() {
    syncs.schedule("a", 0, 0);
    syncs.schedule("b", 0, 0);
    syncs.schedule("c", 0, 0);
    openRooms(0);

    assertThat(roomOf(syncs.onRejected("b"))).isEqualTo("b");
    assertThat(roomOf(syncs.onRejected(null))).isEqualTo("a");
    assertThat(roomOf(syncs.onRejected(null))).isEqualTo("c");
    assertThat(syncs.onRejected(null)).isNull();
    assertThat(syncs.onResponse("a")).isNull();
  }

  @Test
  void shouldLimitApplicationRequests() {
    CompletableFuture<SyncPage> future = new CompletableFuture<>();
    for (int i = 0; i < 256; i++) {
      assertThat(syncs.enqueue("room" + i, 0, 10, future)).isTrue();
    }
    assertThat(syncs.enqueue("a", 0, 10, future)).isFalse();
    assertThat(syncs.enqueue("a", 0, 10, null)).isTrue();

    Request first = syncs.next(0);
    syncs.onResponse(first == null ? "" : first.roomId());
    assertThat(syncs.enqueue("a", 0, 10, future)).isTrue();
    assertThat(syncs.clear()).hasSize(257);
    assertThat(syncs.enqueue("a", 0, 10, future)).isTrue();
  }

  @Test
  void shouldCountRetriedRequestOnce() {
    CompletableFuture<SyncPage> future = new CompletableFuture<>();
    for (int i = 0; i < 256; i++) {
      syncs.enqueue("a", 0, 10, future);
    }
    syncs.next(0);
    Request rejected = syncs.onRejected(null);
    if (rejected != null) {
      syncs.retry(rejected, 5);
    }

    assertThat(syncs.enqueue("a", 0, 10, future)).isFalse();
  }

  private List<String> openRooms(long now) {
    List<String> rooms = new ArrayList<>();
    for (Request next = syncs.next(now); next != null; next = syncs.next(now)) {
      rooms.add(next.roomId());
    }
    return rooms;
  }

  private static @Nullable String roomOf(@Nullable Request request) {
    return request == null ? null : request.roomId();
  }
}
