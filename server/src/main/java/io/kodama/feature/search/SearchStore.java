package io.kodama.feature.search;

import io.kodama.core.store.EpochChange;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.Range;
import io.kodama.core.store.changes.ChangedRooms;
import io.kodama.feature.search.index.QueryNames.Lookup;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.ChangeSignal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The queries that search needs: new activity for indexing, and access checks for results. */
public interface SearchStore {

  FileTextSource fileTexts();

  /** Returns a signal that follows every change of the store. */
  ChangeSignal changes();

  /**
   * Returns the index generation that all servers must have. It increases when a rebuild is
   * requested.
   */
  long indexGeneration();

  /** Records that a server has started to build a generation, or why it cannot. */
  void confirmRebuild(long generation, @Nullable String failure);

  /** Returns the rooms that have changed after a cursor of the room change feed. */
  ChangedRooms findChangedRooms(long cursor);

  /** Returns what the store still has of these rooms from a database epoch. */
  EpochChange findEpochChange(long epoch, Collection<RoomId> rooms);

  /** Returns the current state of the messages in ranges of {@code seq}. */
  List<Message> readMessages(Collection<Range> ranges);

  /** Returns the current state of the messages whose last change is in ranges of {@code rev}. */
  List<Message> readChanges(Collection<Range> ranges);

  /** Returns the current state of the existing messages, without a permission check. */
  List<Message> readAt(List<MessagePosition> positions);

  /**
   * One of a user's rooms.
   *
   * @param name for a direct room, the other user's name; for an unnamed group, the other members'
   *     names, separated by commas
   */
  record NamedRoom(RoomId roomId, String name) {}

  /**
   * Returns the rooms of which a user is a member.
   *
   * @param nameGroupsByMembers whether to name direct rooms and unnamed groups after their members,
   *     which costs a lookup for each; otherwise their name is empty
   */
  List<NamedRoom> listRooms(UserId user, boolean nameGroupsByMembers);

  /**
   * Returns the users whose username or display name matches a name, fully or otherwise in part.
   * Without a full match, "me" is the viewer.
   */
  Set<UserId> findUsersByName(UserId viewer, String name);

  /**
   * Returns the users, apart from bots, who have each text as a word of their username or display
   * name. A text can also match a part of a word, if its lookup allows that.
   */
  Map<Lookup, Set<UserId>> findUsersByNameWords(UserId viewer, Set<Lookup> lookups);

  /** Returns the most recently pinned messages of some rooms. */
  Set<MessagePosition> listPinned(Collection<RoomId> rooms);

  /** Returns the messages that a user has saved most recently. */
  Set<MessagePosition> listSaved(UserId user);

  /** Returns a store in which a user's rooms include the channels that they may preview. */
  SearchStore withPreviews();

  /** Returns the given messages that the reader may currently see, in order. */
  List<Message> findVisible(UserId reader, List<MessagePosition> positions);
}
