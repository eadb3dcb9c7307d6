package io.kodama.feature.importexport.exports;

import io.kodama.core.records.MessageRecord;
import io.kodama.core.store.RoomStore.Member;
import io.kodama.feature.emoji.CustomEmojiStore.Emoji;
import io.kodama.model.Message;
import io.kodama.model.Room;
import java.io.IOException;
import java.util.List;

/** Writes one export format. Not thread-safe. */
interface ExportWriter extends AutoCloseable {

  /**
   * Returns whether replies are nested in their thread's root message and deleted messages are
   * omitted.
   */
  boolean isNested();

  /** Starts a room. Its messages follow in order. */
  void startRoom(Room room, List<Member> members) throws IOException;

  void writeMessage(ExportedMessage message) throws IOException;

  /** Writes a custom emoji. Called after all rooms. */
  default void writeEmoji(Emoji emoji) throws IOException {}

  /** Completes the export. Called last. */
  void finish() throws IOException;

  /** Releases buffered data, whether or not the export finished. */
  @Override
  default void close() throws IOException {}

  /**
   * A message with its replies.
   *
   * @param replies the thread's replies in a nested format; read lazily from the store
   */
  record ExportedMessage(MessageRecord record, Iterable<ExportedMessage> replies) {
    Message message() {
      return record.message();
    }
  }
}
