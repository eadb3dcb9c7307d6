package io.kodama.feature.mailbox;

import io.kodama.model.RoomId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the posted emails of each room, and their threads. A client ID alone would not do,
 * because it counts only for one sender, and an address can be replaced. Blocking.
 */
record EmailKeyStore(Database database) {

  private static final Sql FIND = Sql.of("find_email_keys");
  private static final Sql INSERT = Sql.of("insert_email_keys");

  /**
   * @param threadSeq null if the email starts a conversation
   */
  record Lookup(boolean isPosted, @Nullable Long threadSeq) {}

  Lookup find(RoomId room, EmailKeys email) {
    List<UUID> lookups = email.threadLookups();
    Map<UUID, Long> threads =
        database
            .query(FIND)
            .set("room_id", room)
            .setUuids(
                "keys",
                Stream.concat(Stream.of(email.identity()), lookups.stream()).toList(),
                key -> key)
            .toMap(row -> row.getObject(1, UUID.class), row -> row.getLong(2));
    return new Lookup(
        threads.containsKey(email.identity()),
        lookups.stream().map(threads::get).filter(Objects::nonNull).findFirst().orElse(null));
  }

  /** Call it after all messages of the email are committed. Idempotent. */
  void add(RoomId room, EmailKeys email, long threadSeq) {
    database
        .write(INSERT)
        .set("room_id", room)
        .set("thread_seq", threadSeq)
        .setUuids("keys", email.stored(), key -> key)
        .setUuids("topics", email.topic().stream().toList(), key -> key)
        .update();
  }
}
