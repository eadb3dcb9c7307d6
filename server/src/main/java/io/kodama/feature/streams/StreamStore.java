package io.kodama.feature.streams;

import io.kodama.core.api.CoreStores;
import io.kodama.core.live.StreamBuffers.StreamKey;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.Optional;

/** Finds streams. The flag of its message is the only durable record of an open stream. */
record StreamStore(CoreStores stores) {

  private static final Sql LIST_OPEN = Sql.of("list_open_streams");
  private static final Sql COUNT_OPEN = Sql.of("count_open_streams");

  record Counts(int total, int ofBot) {}

  Optional<Message> find(StreamKey key) {
    return stores.messages().readRange(key.roomId(), key.seq(), key.seq(), 1).stream().findFirst();
  }

  List<StreamKey> listOpen() {
    return stores
        .database()
        .query(LIST_OPEN)
        .all(row -> new StreamKey(new RoomId(row.getLong(1)), row.getLong(2)));
  }

  Counts countOpen(UserId bot) {
    return stores
        .database()
        .query(COUNT_OPEN)
        .set("user_id", bot)
        .single(row -> new Counts(row.getInt(1), row.getInt(2)));
  }
}
