package io.kodama.feature.search;

import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a search needs from the store: what is new in all rooms, and what somebody may see. */
public interface SearchStore {

  /** Which edition of the index every server is to have; it grows when one is to be built anew. */
  long edition();

  /** Has every server build its index anew, beside the one that answers. */
  void renewIndexes();

  /**
   * Rooms in which something happened.
   *
   * @param mark with which to ask for what comes next; it means something to this database alone
   */
  record Moved(Map<RoomId, RoomHead> rooms, String mark) {}

  /**
   * Rooms that moved since a mark, and perhaps others.
   *
   * @param mark null: all rooms
   */
  Moved moved(@Nullable String mark);

  /**
   * A part of a room.
   *
   * @param after the message, or the change, before the first
   * @param upTo the last
   */
  record Range(RoomId roomId, long after, long upTo) {}

  /** Messages by their {@code seq}, as they are now. */
  List<Message> messages(Collection<Range> ranges);

  /** Messages by the {@code rev} of their last change, as they are now. */
  List<Message> changed(Collection<Range> ranges);

  /**
   * A room of somebody.
   *
   * @param name for a direct one, the other person's; for a group that has none, those of the
   *     others in it, with a comma between
   */
  record Place(RoomId roomId, String name) {}

  /**
   * Where somebody is a member.
   *
   * @param isCompanyNamed whether groups without a name are told by who is in them, which takes a
   *     look into each; otherwise theirs is empty
   */
  List<Place> rooms(UserId user, boolean isCompanyNamed);

  /** Who is called so, by user name or by display name, or at least by a part of one. */
  Set<UserId> called(String name);

  /** Those of the messages that somebody may see now, in their order. */
  List<Message> visible(UserId reader, List<MessagePlace> places);
}
