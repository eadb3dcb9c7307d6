package io.kodama.store;

import io.kodama.message.Room;
import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import io.kodama.store.FileFigureStore.Figures;
import io.kodama.store.UserStore.User;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Channels and groups as their owners and administrators look after them: who owns them and whether
 * people write there, never what was said. Direct rooms are in none of the answers. Each changing
 * call is one transaction.
 */
public interface RoomCareStore {

  /** Which rooms are wanted. */
  enum State {
    ANY,
    /** People write there. */
    LIVE,
    ARCHIVED,
    /** Nobody owns it, or somebody who is deactivated. */
    OWNERLESS
  }

  /** Which rooms come first. */
  enum Order {
    NEWEST,
    /** Those whose files take most room. */
    LARGEST
  }

  /**
   * Rooms with a text anywhere in their name, however it is written; all for an empty text.
   *
   * @throws UnknownCursorException when the cursor is none that an earlier page gave out
   */
  Slice<Kept> page(String part, State state, Order order, @Nullable String cursor, int limit);

  Optional<Kept> find(RoomId room);

  /**
   * Who can be given a room: its members with a text anywhere in their names, admins first.
   *
   * @return empty when nobody is left in it: then anybody can
   */
  Optional<List<User>> successors(RoomId room, String part, int limit);

  /** Gives a room to somebody; who owned it becomes one of its admins. */
  HandedOver handOver(RoomId room, UserId to, Actor by, Instant now);

  /** Ends writing in a room, or brings it back; returns whether that is a change. */
  boolean archive(RoomId room, boolean archived, Actor by, Instant now);

  /**
   * A room.
   *
   * @param lastMessageAt null when there was no message
   * @param archivedAt null when people write there
   * @param files how much room its files take, as of a few seconds ago
   */
  record Kept(
      Room room,
      @Nullable Instant lastMessageAt,
      @Nullable Instant archivedAt,
      @Nullable Owner owner,
      Figures files) {}

  record Owner(User user, boolean deactivated) {}

  /** What came of {@link #handOver}. */
  sealed interface HandedOver {

    /**
     * @param before who owned the room, when somebody did
     * @param joined whether the new owner was no member
     */
    record Done(Optional<UserId> before, boolean joined) implements HandedOver {}

    record Unchanged() implements HandedOver {}

    /** Only somebody who is in the room can be given it, as long as there is one. */
    record NotMember() implements HandedOver {}

    /** Bots and the accounts of webhooks cannot own a room. */
    record IsBot() implements HandedOver {}

    /** No such user, or one who is deactivated. */
    record UnknownUser() implements HandedOver {}

    record UnknownRoom() implements HandedOver {}
  }
}
