package io.kodama.store;

import io.kodama.message.FileId;
import io.kodama.message.Mention;
import io.kodama.message.Role;
import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What is brought from other chats, and what was brought before. Any thread; blocks. */
public interface ImportStore {

  /** What had ids elsewhere. */
  enum Kind {
    USER,
    ROOM
  }

  /** Our ids of those that came before, by the ids that they had. */
  Map<String, Long> known(Kind kind, Collection<String> externalIds);

  void remember(Kind kind, Map<String, Long> ids);

  /** The {@code seq} of those messages that came before. */
  Map<UUID, Long> knownMessages(RoomId room, Collection<UUID> clientIds);

  void rememberMessages(RoomId room, Map<UUID, Long> seqs);

  /** Those files that came before and stand in a message. */
  Set<UUID> knownFiles(Collection<UUID> sourceIds);

  /**
   * @param sourceId by which another import knows the file
   */
  void rememberFile(UUID sourceId, FileId file);

  /** How many files messages have, by their {@code seq}; without those that were deleted. */
  Map<Long, Integer> countFiles(RoomId room, Collection<Long> seqs);

  /**
   * Gives a message that came before more of its files. For people it is a change of it, but no
   * edit.
   *
   * @param standIn the text of a message that had neither text nor files; it goes
   * @return whether the message is there still
   */
  boolean addFiles(RoomId room, long seq, List<FileId> files, String standIn);

  /** Who has these addresses, in small letters. */
  Map<String, UserId> byEmail(Collection<String> emails);

  /** Who has these user names, compared as they are when somebody signs in. */
  Map<String, UserId> byName(Collection<String> usernames);

  /**
   * The fields of a new account that {@link UserStore#createAll} does not set.
   *
   * @param isManagedBot whether administrators can list the bot and issue its token; false for the
   *     account of a webhook
   */
  record AccountFacts(
      UserId userId,
      @Nullable String email,
      boolean deactivated,
      boolean isBot,
      boolean isManagedBot,
      Instant createdAt) {}

  /** Completes accounts that the import has just created, in one transaction. */
  void describe(Collection<AccountFacts> accounts);

  /** Returns whether any room except these has messages. */
  boolean hasMessagesOutside(Collection<Long> roomIds);

  /**
   * Makes a room that nobody is in yet, and remembers where it comes from.
   *
   * @return its id; that of the room that a pair has already
   */
  RoomId makeRoom(String externalId, RoomStore.NewRoom room);

  /** Whether a room that came was complete once. */
  boolean isOpen(RoomId room);

  /** Whether somebody is in it. */
  boolean isInUse(RoomId room);

  /** Has those in a room who never were there, with everything read. */
  void join(RoomId room, Collection<UserId> members);

  /** Lets people have written in a room, without being in it. */
  void admitWriters(RoomId room, Collection<UserId> writers, Instant now);

  /**
   * A membership.
   *
   * @param joinedAt null for the creation time of the room
   */
  record Seat(UserId userId, Role role, @Nullable Instant joinedAt) {}

  /** Has people in a room that is complete, with everything read. */
  void open(RoomId room, Collection<Seat> members, boolean archived, Instant now);

  /** The users that a message mentions, and the message that it quotes. */
  record References(long seq, List<Mention> mentions, @Nullable Long quoteSeq) {}

  /** Replaces the mentions and quotes of imported messages. */
  void setReferences(RoomId room, List<References> references);

  /** Whoever had read up to a {@code seq} has read what came since. */
  void readOn(RoomId room, long before);

  /** When messages were edited last, by their {@code seq}. */
  void markEdited(RoomId room, Map<Long, Instant> times);

  /** How far an import is that somebody began in the page. */
  enum State {
    RUNNING,
    DONE,
    FAILED
  }

  /**
   * @param told how far it is, or why it failed
   * @param report JSON, for the page
   */
  record Run(long id, State state, String told, String report, Instant updatedAt) {}

  void note(Run run);

  Optional<Run> run(long id);
}
