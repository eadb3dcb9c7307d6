package io.kodama.store;

import io.kodama.message.Attachment;
import io.kodama.message.Message;
import io.kodama.message.Role;
import io.kodama.message.Room;
import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import io.kodama.store.HoldStore.Hold;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What belongs to a person, or is under a legal hold, in pieces that fit into memory whatever there
 * is. A list ends with a piece that has no {@link Piece#next}.
 */
public interface ArchiveStore {

  /** Where a list begins. */
  long START = 0;

  /**
   * @param next where the next one begins; null after the last
   */
  record Piece<T>(List<T> items, @Nullable Long next) {}

  /** A person's e-mail address. */
  Optional<String> address(UserId user);

  /** The rooms that a person is or was in. */
  List<Stay> rooms(UserId user);

  /**
   * @param leftAt null for who is still there
   * @param knownName the room's current name, or its name when the user left; null if it had none
   */
  record Stay(
      Room room,
      @Nullable String knownName,
      Role role,
      Instant joinedAt,
      @Nullable Instant leftAt) {}

  /**
   * Messages of a room in their order, but for deleted ones.
   *
   * @param writer null for everybody's
   */
  Piece<Message> written(Room room, @Nullable UserId writer, long from);

  /** A person's reactions in a room. */
  Piece<Reacted> reacted(Room room, UserId user, long from);

  record Reacted(long seq, String reaction) {}

  /** Who wrote what is under a hold, by the names that they had. */
  Piece<Writer> writers(Hold hold, long from);

  record Writer(UserId userId, String username, String displayName, @Nullable String email) {}

  /** What messages under a hold said before they were edited, deleted or expired. */
  Piece<Wording> wordings(Hold hold, long from);

  /** The files of messages that were deleted under a hold. */
  Piece<Attachment> files(Hold hold, long from);

  /** Wording of a message until a moment. */
  record Wording(
      long number,
      RoomId roomId,
      long seq,
      String messageId,
      UserId userId,
      String messageType,
      String content,
      Instant timestamp,
      Instant replacedAt) {}
}
