package io.kodama.core.delivery;

import io.kodama.model.DraftRejection;
import io.kodama.model.RoomId;
import java.util.UUID;

/** An instruction to the gateway that holds a connection. Ignored if the connection is closed. */
public sealed interface ConnectionDirective {

  long connectionId();

  /** A draft that was accepted from this connection could not be stored as a message. */
  record DraftRejected(long connectionId, RoomId roomId, UUID clientId, DraftRejection reason)
      implements ConnectionDirective {}

  /**
   * The same device reconnected, here or elsewhere, so this connection must be closed with 4409.
   */
  record Replaced(long connectionId) implements ConnectionDirective {}
}
