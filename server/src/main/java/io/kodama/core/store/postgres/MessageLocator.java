package io.kodama.core.store.postgres;

import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.MessageRange.Request;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds a message by ID in a user's rooms. The external store has no index on IDs, but IDs are
 * ordered by time: within a room they increase with {@code seq}, except for clock skew between
 * servers and the time that a batch waited for the room lock.
 *
 * <p>The search is therefore a binary search in many rooms at once, most recently active rooms
 * first. Where it ends close to the target's time, the surrounding messages are scanned. A message
 * that is in none of the rooms costs one read per room and step, plus those short scans.
 */
record MessageLocator(ChatDatabase database, TieredMessageReader reader) {

  private static final Sql FIND_MESSAGE_POSITION = Sql.of("find_message_position");
  private static final Sql LIST_ROOMS_WITH_MESSAGES = Sql.of("list_rooms_with_messages");

  /**
   * The maximum difference between the IDs of two out-of-order messages in a room: one minute in
   * the units of {@link io.kodama.platform.ids.IdGenerator}. No transaction waits that long.
   */
  private static final long MAX_ID_SKEW = 60_000L << 22;

  private static final int ROOM_BATCH_SIZE = 200;
  private static final int SCAN_BATCH_SIZE = 200;

  /** Returns the position of a message in one of the user's rooms. */
  Optional<MessagePosition> find(UserId user, MessageId message) {
    Optional<MessagePosition> local =
        database
            .query(FIND_MESSAGE_POSITION)
            .set("user_id", user)
            .set("message_id", message)
            .one(row -> new MessagePosition(new RoomId(row.getLong(1)), row.getLong(2)));
    return database.remote() == null ? local : local.or(() -> findRemote(user, message.value()));
  }

  /**
   * The state of the binary search in one room.
   *
   * @param low the last position known to be before the target, or 0
   * @param high the first position known to be after the target, or the position past the end
   * @param distance the smallest difference between the target ID and an ID seen so far
   */
  private record SearchInterval(RoomId room, long low, long high, long distance) {

    MessagePosition middle() {
      return new MessagePosition(room, low + (high - low) / 2);
    }

    boolean isOpen() {
      return high - low > 1;
    }

    SearchInterval narrow(long id, long targetId) {
      long nearest = Math.min(distance, Math.abs(id - targetId));
      long middle = middle().seq();
      return id < targetId
          ? new SearchInterval(room, middle, high, nearest)
          : new SearchInterval(room, low, middle, nearest);
    }
  }

  private Optional<MessagePosition> findRemote(UserId user, long targetId) {
    List<SearchInterval> rooms =
        database
            .query(LIST_ROOMS_WITH_MESSAGES)
            .set("user_id", user)
            .all(
                row ->
                    new SearchInterval(
                        new RoomId(row.getLong(1)), 0, row.getLong(2) + 1, Long.MAX_VALUE));
    Optional<MessagePosition> found = Optional.empty();
    for (int from = 0; from < rooms.size() && found.isEmpty(); from += ROOM_BATCH_SIZE) {
      found = findIn(rooms.subList(from, Math.min(from + ROOM_BATCH_SIZE, rooms.size())), targetId);
    }
    return found;
  }

  private Optional<MessagePosition> findIn(List<SearchInterval> rooms, long targetId) {
    List<SearchInterval> intervals = rooms;
    while (intervals.stream().anyMatch(SearchInterval::isOpen)) {
      Map<MessagePosition, Message> middles =
          reader.readAt(
              intervals.stream()
                  .filter(SearchInterval::isOpen)
                  .map(SearchInterval::middle)
                  .toList());
      List<SearchInterval> narrower = new ArrayList<>();
      for (SearchInterval interval : intervals) {
        Message middle = interval.isOpen() ? middles.get(interval.middle()) : null;
        if (middle != null && middle.messageId().value() == targetId) {
          return Optional.of(interval.middle());
        }
        if (middle != null) {
          narrower.add(interval.narrow(LostMessageRepair.sortKey(middle), targetId));
        } else if (!interval.isOpen()) {
          narrower.add(interval);
        } // otherwise the room has been deleted
      }
      intervals = narrower;
    }
    return intervals.stream()
        .filter(interval -> interval.distance() <= MAX_ID_SKEW)
        .sorted(Comparator.comparingLong(SearchInterval::distance))
        .flatMap(interval -> findAround(interval, targetId).stream())
        .findFirst();
  }

  private Optional<MessagePosition> findAround(SearchInterval interval, long targetId) {
    return findBefore(interval, targetId).or(() -> findAfter(interval, targetId));
  }

  /**
   * Scans backward. Stops at a message that is older than the target by more than the maximum skew,
   * because no earlier message can match.
   */
  private Optional<MessagePosition> findBefore(SearchInterval interval, long targetId) {
    for (long upTo = interval.low(); upTo > 0; upTo -= SCAN_BATCH_SIZE) {
      List<Message> messages =
          read(Request.first(interval.room(), upTo - SCAN_BATCH_SIZE, upTo, SCAN_BATCH_SIZE));
      Optional<MessagePosition> found = findById(messages, targetId);
      if (found.isPresent()
          || messages.stream()
              .anyMatch(m -> targetId - LostMessageRepair.sortKey(m) > MAX_ID_SKEW)) {
        return found;
      }
    }
    return Optional.empty();
  }

  private Optional<MessagePosition> findAfter(SearchInterval interval, long targetId) {
    List<Message> messages;
    long after = interval.low();
    do {
      messages = read(Request.first(interval.room(), after, Long.MAX_VALUE, SCAN_BATCH_SIZE));
      Optional<MessagePosition> found = findById(messages, targetId);
      if (found.isPresent()
          || messages.stream()
              .anyMatch(m -> LostMessageRepair.sortKey(m) - targetId > MAX_ID_SKEW)) {
        return found;
      }
      after += SCAN_BATCH_SIZE;
    } while (messages.size() == SCAN_BATCH_SIZE);
    return Optional.empty();
  }

  private List<Message> read(Request request) {
    return reader.read(List.of(request)).getFirst().messages();
  }

  private static Optional<MessagePosition> findById(List<Message> messages, long targetId) {
    return messages.stream()
        .filter(message -> message.messageId().value() == targetId)
        .map(MessagePosition::of)
        .findFirst();
  }
}
