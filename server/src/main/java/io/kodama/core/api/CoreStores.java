package io.kodama.core.api;

import io.kodama.core.audit.AuditStore;
import io.kodama.core.room.PostgresRoomStore;
import io.kodama.core.rules.SendingRuleStore;
import io.kodama.core.rules.SendingRules;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.PostgresMessageChangeStore;
import io.kodama.core.store.postgres.PostgresMessageStore;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.TeamSettingsStore;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserVisibility;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The stores of the messaging core, on one database. Each feature creates its stores from {@link
 * #database}.
 */
public record CoreStores(
    ChatDatabase database,
    UserStore users,
    ProfileStore profiles,
    UserVisibility visibility,
    TokenStore tokens,
    RoomStore rooms,
    MessageStore messages,
    MessageChangeStore changes,
    TeamSettingsStore settings,
    AuditStore audit,
    SendingRules sendingRules)
    implements AutoCloseable {

  /**
   * Creates the stores.
   *
   * @param ids generates the ids of new messages
   */
  public static CoreStores on(ChatDatabase database, LongSupplier ids) {
    return new CoreStores(
        database,
        new UserStore(database),
        new ProfileStore(database),
        new UserVisibility(database),
        new TokenStore(database),
        new PostgresRoomStore(database),
        new PostgresMessageStore(database, ids),
        new PostgresMessageChangeStore(database),
        new TeamSettingsStore(database),
        new AuditStore(database),
        new SendingRules(new SendingRuleStore(database)));
  }

  /** Closes the database. */
  @Override
  public void close() {
    database.close();
  }

  public RoomGuard guard() {
    return new RoomGuard(sendingRules, Set.of());
  }
}
