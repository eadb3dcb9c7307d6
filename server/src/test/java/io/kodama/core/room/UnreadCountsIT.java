package io.kodama.core.room;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the room list's cached unread counts with the database's while a room changes. */
class UnreadCountsIT {

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldEqualTheCountsOfTheDatabase(boolean predatesOwnMessages) {
    try (StoreFixture store = new StoreFixture()) {
      List<UserId> users = store.users(3);
      RoomId room = store.group(users);
      RoomListReader reader = new RoomListReader(store.database);
      store
          .database
          .write(Sql.parse("UPDATE rooms SET own_unread_until = :until WHERE room_id = :id"))
          .set("until", predatesOwnMessages ? NOW.plusSeconds(10) : null)
          .set("id", room)
          .update();
      Random random = new Random(1);
      store.send(room, users.getFirst(), "root");

      for (int seq = 2; seq <= UnreadCounts.MAX_MESSAGES + 20; seq++) {
        UserId user = users.get(random.nextInt(users.size()));
        DraftBuilder draft = new DraftBuilder(room, user, "text", NOW.plusSeconds(seq));
        switch (random.nextInt(6)) {
          case 0 -> draft.placement(new Placement(null, 1L, random.nextBoolean(), false));
          case 1 -> draft.placement(new Placement(null, null, false, true));
          default -> {}
        }
        store.messages.append(List.of(draft.build()));
        if (random.nextInt(5) == 0) {
          long deleted = 2L + random.nextInt(seq - 1);
          store.changes.apply(
              List.of(
                  new ChangeRequest(
                      room, deleted, user, new Change.Delete(), true, Instant.EPOCH, NOW)));
        }
        if (random.nextInt(4) == 0) {
          store
              .database
              .write(Sql.parse("UPDATE room_members SET read_seq = :seq WHERE user_id = :id"))
              .set("seq", (long) random.nextInt(seq + 1))
              .set("id", user)
              .update();
        }
        for (UserId member : List.of(user, users.get(seq % users.size()))) {
          assertThat(reader.list(member, "", null, 10).items())
              .as("at %d", seq)
              .containsExactly(reader.find(room, member).orElseThrow());
        }
      }
    }
  }
}
