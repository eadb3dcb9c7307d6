package io.kodama.core.store;

import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.preflight.UnmetRequirement;
import java.util.List;

/**
 * Connects to a {@link RemoteMessageStore}. The adapter is a separate library, which the server
 * loads with {@link java.util.ServiceLoader} only if such a store is configured.
 */
public interface RemoteMessageStoreProvider {

  /**
   * Connects to the store and, if permitted, creates its schema. Blocks.
   *
   * @throws StoreUnavailableException if the store does not respond or rejects the connection; it
   *     may still be starting
   */
  ConnectedStore connect(CassandraConfig config);

  /** A store that is connected over the network. */
  interface ConnectedStore extends RemoteMessageStore {

    /** Returns whether the store responded recently. Does not block. */
    boolean isReady();

    /** Checks the nodes that respond and disclose their settings. Blocks. */
    List<UnmetRequirement> checkRequirements();
  }
}
