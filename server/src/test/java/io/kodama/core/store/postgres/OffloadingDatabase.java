package io.kodama.core.store.postgres;

import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Sql;
import java.util.List;

/**
 * A database that moves every movable message to the external store before a transaction returns. A
 * server does so only after a delay, which would hide statements that read the table {@code
 * messages} directly.
 */
final class OffloadingDatabase extends ChatDatabase {

  private static final Sql LIST_MOVABLE = Sql.parse("SELECT room_id, seq FROM movable_messages");
  private static final ScopedValue<Boolean> IN_TRANSACTION = ScopedValue.newInstance();

  OffloadingDatabase(DbConfig config) {
    super(config);
  }

  @Override
  public <T> T transact(String operation, Work<T> work) {
    if (IN_TRANSACTION.isBound()) {
      return super.transact(operation, work);
    }
    return ScopedValue.where(IN_TRANSACTION, true)
        .call(
            () -> {
              T result = super.transact(operation, work);
              List<MessageRowKey> movable =
                  query(LIST_MOVABLE).all(row -> MessageRowKey.of(Rows.position(row)));
              ReadBudget.exempt(() -> new RemoteMessageOffloader(remote()).move(movable));
              return result;
            });
  }
}
