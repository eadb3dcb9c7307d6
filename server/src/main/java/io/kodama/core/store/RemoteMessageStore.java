package io.kodama.core.store;

import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.platform.db.StoreUnavailableException;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Port: where messages lie when they are too many for the database that keeps everything else, each
 * with all that has happened to it.
 *
 * <p>The database decides which messages there are: it locks the room, says the next {@code seq}
 * and commits the new end of the room only when its messages are here for good. So what lies here
 * above a room's end is nothing yet: a write that came to no commit, which the next one replaces. A
 * message is changed in the database too, under the same lock, and comes back here afterwards.
 * While it has a row there it is read there, whatever lies here.
 *
 * <p>Whoever failed to commit has such texts erased soon. Where a process died before it could, or
 * its write arrives later still, they stay until the next messages of the room. That is not for
 * long: what was to be sent is tried again until it is a message, and takes as many places.
 *
 * <p>Thread-safe; calls block, and are interrupted when the caller cannot wait any longer. Those
 * that cannot be answered throw {@link StoreUnavailableException}; it is then not known what a
 * write did, and it may be repeated.
 */
public interface RemoteMessageStore extends AutoCloseable {

  /**
   * Puts messages in their places, and returns when that can no longer be lost. Of two writes to
   * one place the one with the greater number stays, whole, whichever arrives last.
   *
   * @param number greater than that of any earlier write to these rooms
   * @param reactions to those that have any
   */
  void put(long number, List<Message> messages, Map<MessagePlace, List<GivenReaction>> reactions);

  /** The same for messages to which nobody reacted. */
  default void put(long number, List<Message> messages) {
    put(number, messages, Map.of());
  }

  /** What lies between two places of a room, both included, ascending. */
  List<Message> run(RoomId room, long fromSeq, long toSeq);

  /** What lies in these places, in any order. */
  List<Message> at(Collection<MessagePlace> places);

  /** The reactions as they were put, for each of the places in which a message lies. */
  Map<MessagePlace, List<GivenReaction>> reactions(Collection<MessagePlace> places);

  /** A message had this {@code rev} when it was put. It may have a greater one by now. */
  record Changed(long rev, long seq) {}

  /** Of all that were ever put with a {@code rev} after one and up to another, ascending by it. */
  List<Changed> changes(RoomId room, long afterRev, long toRev);

  /**
   * Those of the messages that lie here, in any order.
   *
   * @param ends the last {@code seq} of each of their rooms; what lies above it is not looked at
   */
  List<Message> find(Collection<MessageKey> keys, Map<RoomId, Long> ends);

  /**
   * Takes away all that was said in places that the database has a row for. By whom it was sent
   * under which id stays.
   *
   * @param number as of {@link #put}
   */
  void erase(long number, Collection<MessagePlace> places);

  /**
   * Removes a room that is gone, with all that was ever written to it.
   *
   * @param number as of {@link #put}
   * @param end where it stood last
   */
  void forget(long number, RoomId room, RoomHead end);

  @Override
  void close();
}
