package io.kodama.core.room;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.room.DeviceCursorStore.Cursor;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PostgresCursorStoreIT {

  private static final DeviceId PHONE = new DeviceId("phone");
  private static StoreFixture store;

  @BeforeAll
  static void open() {
    store = new StoreFixture();
  }

  @AfterAll
  static void close() {
    store.close();
  }

  @Test
  void shouldAdvanceCursorOnlyForwardWithinOwnRooms() {
    UserId ann = store.user();
    RoomId room = store.group(List.of(ann));
    RoomId foreign = store.group(List.of(store.user()));
    for (int i = 0; i < 4; i++) {
      store.send(room, ann, "m" + i);
    }

    assertThat(store.cursors.list(ann, PHONE)).containsExactly(new Cursor(room, 0, 4));
    store.cursors.advance(ann, PHONE, Map.of(room, 3L, foreign, 1L));
    store.cursors.advance(ann, PHONE, Map.of(room, 2L));
    assertThat(store.cursors.list(ann, PHONE)).containsExactly(new Cursor(room, 3, 4));
    store.cursors.advance(ann, PHONE, Map.of(room, 99L));
    assertThat(store.cursors.list(ann, PHONE)).containsExactly(new Cursor(room, 4, 4));
    assertThat(store.cursors.list(ann, new DeviceId("laptop")))
        .containsExactly(new Cursor(room, 0, 4));
  }
}
