package io.kodama.core.gateway.ports;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Finds the connections of this gateway. Thread-safe.
 *
 * @param <C> the caller's view of a connection
 */
public interface ConnectionIndex<C> {

  /** Returns the connections of a user, including those that wait for their welcome. */
  Collection<C> ofUser(UserId user);

  /** Returns the users that have a connection. */
  List<UserId> users();

  /**
   * Runs an action for each connection on its event loop. The action may close the connection.
   *
   * @return completes when every loop has run its task
   */
  CompletionStage<Void> forEachOnLoop(Consumer<? super C> action);

  /**
   * Sends a frame to the user's connections that are subscribed to a room.
   *
   * @param wantsFrame is called on the connection's event loop
   */
  void sendToMember(RoomId room, UserId user, Predicate<? super C> wantsFrame, byte[] frame);
}
