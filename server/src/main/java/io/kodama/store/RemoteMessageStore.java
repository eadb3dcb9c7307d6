package io.kodama.store;

import io.kodama.message.Message;
import io.kodama.message.MessageKey;
import io.kodama.message.RoomId;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Port: where plain messages lie when they are too many for the database that keeps everything
 * else. Plain is a message with which nothing has happened since it was sent, and that is no more
 * than its text: no answer, no files, names nobody. Most messages are.
 *
 * <p>The database decides which messages there are: it locks the room, says the next {@code seq}
 * and commits the new end of the room only when its messages are here for good. So what lies here
 * above a room's end is nothing yet: a write that came to no commit, which the next one replaces.
 * And a message with a row in the database is read there, whatever lies here.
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
   * one place the one with the greater number stays, whichever arrives last.
   *
   * @param number greater than that of any earlier write to these rooms
   */
  void put(long number, List<Message> messages);

  /** What lies between two places of a room, both included, ascending. */
  List<Message> run(RoomId room, long fromSeq, long toSeq);

  /** What lies in these places, in any order. */
  List<Message> at(Collection<MessagePlace> places);

  /**
   * Those of the messages that lie here, in any order.
   *
   * @param ends the last {@code seq} of each of their rooms; what lies above it is not looked at
   */
  List<Message> find(Collection<MessageKey> keys, Map<RoomId, Long> ends);

  /**
   * Takes the text away from places that the database has a row for. By whom it was sent under
   * which id stays.
   *
   * @param number as of {@link #put}
   */
  void erase(long number, Collection<MessagePlace> places);

  /**
   * Removes a room that is gone, with all that was ever written to it.
   *
   * @param number as of {@link #put}
   * @param end its last {@code seq}
   */
  void forget(long number, RoomId room, long end);

  @Override
  void close();
}
