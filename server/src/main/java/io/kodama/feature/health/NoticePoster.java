package io.kodama.feature.health;

import io.kodama.core.api.CoreStores;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.rules.ActingAs;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.RoomStore.CreateResult;
import io.kodama.model.Draft;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageText;
import io.kodama.model.Placement;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.NameSearchKey;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * Posts notifications as direct messages from a bot account, which has no credentials and is
 * created for the first one. Bypasses the intake, so that no sending rule rejects them.
 * Thread-safe; blocks.
 */
record NoticePoster(
    CoreStores stores,
    IngestLog log,
    RoomChangePublisher roomChanges,
    LongSupplier ids,
    InstantSource clock) {

  private static final String SENDER_NAME = "Kodama Health";

  private static final Sql LOCK_SENDER = Sql.of("lock_sender");
  private static final Sql FIND_SENDER = Sql.of("find_sender");
  private static final Sql INSERT_SENDER = Sql.of("insert_sender");

  /**
   * @param clientId the same for each attempt, so that the worker drops duplicates
   * @return false if the attempt must be repeated
   */
  boolean post(UserId recipient, UUID clientId, HealthNotice notice) {
    UserId sender = stores.database().transact("find the health account", this::sender);
    if (!stores.guard().allows(null, sender, ActingAs.USER, new RoomAction.OpenDirect(recipient))) {
      return true;
    }
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    Room room =
        switch (stores
            .rooms()
            .getOrCreateDirect(new RoomId(ids.getAsLong()), sender, recipient, now)) {
          case CreateResult.New(Room created, List<UserId> members) -> {
            roomChanges.publish(RoomChangePublisher.membersAdded(created, members));
            yield created;
          }
          case CreateResult.Existing(Room existing) -> existing;
          case CreateResult.UnknownUsers _ -> null;
        };
    if (room == null) {
      return false;
    }
    String content = "**" + notice.subject() + "**\n" + notice.body();
    Draft draft =
        new Draft(
            room.roomId(),
            sender,
            clientId,
            MessageText.DEFAULT_TYPE,
            content,
            now,
            null,
            Placement.PLAIN,
            List.of(),
            List.of(),
            MessageExtras.NONE,
            /* importedState= */ null,
            /* keepsThreadUnread= */ false);
    return !(log.append(draft).toCompletableFuture().join() instanceof Receipt.Busy);
  }

  private UserId sender(Connection connection) throws SQLException {
    LOCK_SENDER.on(connection).exists();
    Optional<UserId> existing = FIND_SENDER.on(connection).one(row -> new UserId(row.getLong(1)));
    if (existing.isPresent()) {
      return existing.get();
    }
    UserId id = new UserId(ids.getAsLong());
    // The suffix leaves every ordinary name to users and groups.
    String username = "kodama-health-" + Long.toString(id.value(), Character.MAX_RADIX);
    INSERT_SENDER
        .on(connection)
        .set("user_id", id)
        .set("username", username)
        .set("name", SENDER_NAME)
        .set("display_key", SqlValues.nameKey(SENDER_NAME))
        .set("search_key", NameSearchKey.of(SENDER_NAME, username))
        .set("now", clock.instant())
        .update();
    return id;
  }
}
