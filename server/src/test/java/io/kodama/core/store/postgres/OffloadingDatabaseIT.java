package io.kodama.core.store.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MemoryRemoteMessageStore;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the features' tests with an external store really read their messages from it. */
class OffloadingDatabaseIT {

  @Test
  void shouldLeaveNoMessageInPostgresAfterSendingOrChanging() {
    try (var store = new StoreFixture(TestPostgres.offloadingTo(new MemoryRemoteMessageStore()))) {
      UserId user = store.user();
      RoomId room = store.group(List.of(user));
      store.send(room, user, "plain");
      store.send(room, user, "@user" + user);
      assertThat(store.count("SELECT count(*) FROM messages")).isZero();

      store.database.messages().deleteByAuthor(room, user, StoreFixture.NOW);

      assertThat(store.count("SELECT count(*) FROM messages")).isZero();
      assertThat(store.messages.readRange(room, 1, 2, 2)).hasSize(2).allMatch(Message::isDeleted);
    }
  }
}
