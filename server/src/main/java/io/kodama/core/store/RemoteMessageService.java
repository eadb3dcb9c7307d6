package io.kodama.core.store;

import io.kodama.platform.config.CassandraConfig;
import io.kodama.platform.db.StoreUnavailableException;

/**
 * Opens a {@link RemoteMessageStore} that others run. Its adapter is a library of its own, which a
 * server loads only when it is told of such a store; it is found by {@link
 * java.util.ServiceLoader}.
 */
public interface RemoteMessageService {

  /**
   * Reaches the store, and makes what it needs there if it may. Blocks.
   *
   * @throws StoreUnavailableException when it does not answer, or refuses; it may be starting
   */
  Reached reach(CassandraConfig config);

  /** A store that is used over the network. */
  interface Reached extends RemoteMessageStore {

    /** Whether it answered a moment ago. Does not block. */
    boolean isReady();
  }
}
