package io.kodama.core.delivery;

import io.kodama.model.Refusal;
import io.kodama.model.RoomId;
import java.util.UUID;

/** An instruction to the gateway that holds a connection. Ignored if the connection is closed. */
public sealed interface Directive {

  long connectionId();

  /** A draft that was accepted from this connection could not be stored as a message. */
  record DraftRefused(long connectionId, RoomId roomId, UUID clientId, Refusal reason)
      implements Directive {}

  /**
   * The same device reconnected, here or elsewhere, so this connection must be closed with 4409.
   */
  record Replaced(long connectionId) implements Directive {}
}
