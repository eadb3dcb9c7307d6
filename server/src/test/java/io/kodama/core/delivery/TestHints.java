package io.kodama.core.delivery;

import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.PostsFrom;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Test data for delivery hints. */
public final class TestHints {

  public static final RoomId ROOM = new RoomId(4_611_686_018_427_387_905L);
  public static final RoomId OTHER_ROOM = new RoomId(8);
  public static final UserId USER = new UserId(9_007_199_254_740_993L);
  public static final Instant COMMITTED = Instant.ofEpochMilli(1_790_000_000_123L);

  private TestHints() {}

  public static Message message(RoomId room, long seq) {
    return message(room, seq, "number " + seq);
  }

  public static Message message(RoomId room, long seq, String content) {
    return new Message(
        room,
        seq,
        new MessageId(room.value() / 2 + seq),
        USER,
        new UUID(room.value(), seq),
        "text",
        content,
        Instant.ofEpochMilli(1_790_000_000_000L + seq));
  }

  /**
   * Returns the messages of one room from {@code fromSeq}, inclusive, to {@code toSeq}, exclusive.
   */
  public static List<Message> messages(RoomId room, long fromSeq, long toSeq) {
    return LongStream.range(fromSeq, toSeq).mapToObj(seq -> message(room, seq)).toList();
  }

  public static Room room(RoomId id, @Nullable String name) {
    Instant created = Instant.ofEpochMilli(1_780_000_000_001L);
    return new Room(
        id,
        RoomType.GROUP,
        name,
        3,
        17,
        4,
        created,
        true,
        300,
        "お茶",
        PostsFrom.ADMINS,
        true,
        false);
  }

  /** Returns the room IDs from {@code from}, inclusive, to {@code to}, exclusive. */
  public static List<RoomId> rooms(long from, long to) {
    return LongStream.range(from, to).mapToObj(RoomId::new).toList();
  }
}
