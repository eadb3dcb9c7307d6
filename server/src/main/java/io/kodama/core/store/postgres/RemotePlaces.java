package io.kodama.core.store.postgres;

import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.postgres.Part.Asked;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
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
public final class RemotePlaces {

  private static final Sql HERE = Sql.of("remote", "place_of_message");
  private static final Sql ROOMS = Sql.of("remote", "rooms_with_messages");

  /**
   * The maximum difference between the IDs of two out-of-order messages in a room: one minute in
   * the units of {@link io.kodama.ids.IdGenerator}. No transaction waits that long.
   */
  private static final long DISORDER = 60_000L << 22;

  private static final int ROOMS_AT_ONCE = 200;
  private static final int MESSAGES_AT_ONCE = 200;

  private final PostgresDatabase database;
  private final RemoteRows rows;

  public RemotePlaces(PostgresDatabase database, RemoteRows rows) {
    this.database = database;
    this.rows = rows;
  }

  /** Returns the position of a message in one of the user's rooms. */
  public Optional<MessagePlace> find(UserId user, MessageId message) {
    Optional<MessagePlace> here =
        database.autocommit(
            "look where message " + message + " stands",
            connection -> {
              try (Query statement = HERE.on(connection)) {
                statement.set("user_id", user.value());
                statement.set("message_id", message.value());
                return statement.one(
                    row -> new MessagePlace(new RoomId(row.getLong(1)), row.getLong(2)));
              }
            });
    return here.or(() -> findElsewhere(user, message.value()));
  }

  /**
   * The state of the binary search in one room.
   *
   * @param low the last position known to be before the target, or 0
   * @param high the first position known to be after the target, or the position past the end
   * @param distance the smallest difference between the target ID and an ID seen so far
   */
  private record Gap(RoomId room, long low, long high, long distance) {

    MessagePlace middle() {
      return new MessagePlace(room, low + (high - low) / 2);
    }

    boolean isOpen() {
      return high - low > 1;
    }

    Gap narrowed(long id, long wanted) {
      long nearest = Math.min(distance, Math.abs(id - wanted));
      long middle = middle().seq();
      return id < wanted
          ? new Gap(room, middle, high, nearest)
          : new Gap(room, low, middle, nearest);
    }
  }

  private Optional<MessagePlace> findElsewhere(UserId user, long wanted) {
    List<Gap> rooms =
        database.autocommit(
            "list rooms of user " + user,
            connection -> {
              try (Query statement = ROOMS.on(connection)) {
                statement.set("user_id", user.value());
                return statement.all(
                    row ->
                        new Gap(new RoomId(row.getLong(1)), 0, row.getLong(2) + 1, Long.MAX_VALUE));
              }
            });
    Optional<MessagePlace> found = Optional.empty();
    for (int from = 0; from < rooms.size() && found.isEmpty(); from += ROOMS_AT_ONCE) {
      found = findIn(rooms.subList(from, Math.min(from + ROOMS_AT_ONCE, rooms.size())), wanted);
    }
    return found;
  }

  private Optional<MessagePlace> findIn(List<Gap> rooms, long wanted) {
    List<Gap> gaps = rooms;
    while (gaps.stream().anyMatch(Gap::isOpen)) {
      Map<MessagePlace, Message> middles =
          rows.at(gaps.stream().filter(Gap::isOpen).map(Gap::middle).toList());
      List<Gap> narrower = new ArrayList<>();
      for (Gap gap : gaps) {
        Message middle = gap.isOpen() ? middles.get(gap.middle()) : null;
        if (middle != null && middle.messageId().value() == wanted) {
          return Optional.of(gap.middle());
        }
        if (middle != null) {
          narrower.add(gap.narrowed(RemoteLosses.order(middle), wanted));
        } else if (!gap.isOpen()) {
          narrower.add(gap);
        } // otherwise the room has been deleted
      }
      gaps = narrower;
    }
    return gaps.stream()
        .filter(gap -> gap.distance() <= DISORDER)
        .sorted(Comparator.comparingLong(Gap::distance))
        .flatMap(gap -> findAround(gap, wanted).stream())
        .findFirst();
  }

  private Optional<MessagePlace> findAround(Gap gap, long wanted) {
    return findBefore(gap, wanted).or(() -> findAfter(gap, wanted));
  }

  /**
   * Scans backward. Stops at a message that is older than the target by more than the maximum skew,
   * because no earlier message can match.
   */
  private Optional<MessagePlace> findBefore(Gap gap, long wanted) {
    for (long upTo = gap.low(); upTo > 0; upTo -= MESSAGES_AT_ONCE) {
      List<Message> messages =
          read(Asked.first(gap.room(), upTo - MESSAGES_AT_ONCE, upTo, MESSAGES_AT_ONCE));
      Optional<MessagePlace> found = among(messages, wanted);
      if (found.isPresent()
          || messages.stream().anyMatch(m -> wanted - RemoteLosses.order(m) > DISORDER)) {
        return found;
      }
    }
    return Optional.empty();
  }

  private Optional<MessagePlace> findAfter(Gap gap, long wanted) {
    List<Message> messages;
    long after = gap.low();
    do {
      messages = read(Asked.first(gap.room(), after, Long.MAX_VALUE, MESSAGES_AT_ONCE));
      Optional<MessagePlace> found = among(messages, wanted);
      if (found.isPresent()
          || messages.stream().anyMatch(m -> RemoteLosses.order(m) - wanted > DISORDER)) {
        return found;
      }
      after += MESSAGES_AT_ONCE;
    } while (messages.size() == MESSAGES_AT_ONCE);
    return Optional.empty();
  }

  private List<Message> read(Asked part) {
    return rows.read(List.of(part)).getFirst().messages();
  }

  private static Optional<MessagePlace> among(List<Message> messages, long wanted) {
    return messages.stream()
        .filter(message -> message.messageId().value() == wanted)
        .map(MessagePlace::of)
        .findFirst();
  }
}
