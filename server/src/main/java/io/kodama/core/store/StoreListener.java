package io.kodama.core.store;

import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Lets a feature write its own tables in the transaction that changes users, rooms or messages.
 * List each implementation in {@code META-INF/services}: commands also make such changes, and they
 * create no features. Implementations are thread-safe, and a failure rolls the change back.
 */
public interface StoreListener {

  List<StoreListener> ALL =
      ServiceLoader.load(StoreListener.class, StoreListener.class.getClassLoader()).stream()
          .map(ServiceLoader.Provider::get)
          .toList();

  /** Called after the change was written, before the commit. */
  void handle(Connection connection, StoreEvent event) throws SQLException;

  /**
   * Returns the statement that handles changed messages, with the parameters that {@code
   * MessageEventBatch} describes. It shares the round trip of the change, which holds the room's
   * lock.
   */
  default Optional<Sql> messageStatement() {
    return Optional.empty();
  }
}
