package io.kodama.feature.importexport.exports;

import io.kodama.core.store.RoomStore.Member;
import io.kodama.feature.emoji.EmojiStore.Emoji;
import io.kodama.model.Message;
import io.kodama.model.Room;
import io.kodama.model.UserId;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** How an export is written. One thread. */
interface Format extends AutoCloseable {

  /**
   * Whether answers come with the message that begins their thread, and deleted ones not at all.
   */
  boolean isNested();

  /** Begins a room; its messages follow in their order. */
  void room(Room room, List<Member> members) throws IOException;

  void message(Told message) throws IOException;

  /** One of the team's own emoji, after the rooms. */
  default void emoji(Emoji emoji) throws IOException {}

  /** After the last. */
  void finish() throws IOException;

  /** Lets go of what waited to be written, finished or not. */
  @Override
  default void close() throws IOException {}

  /**
   * A message with what belongs to it.
   *
   * @param reactions who gave each
   * @param answers in its thread, where they are nested; read from the store while they are
   *     iterated
   */
  record Told(Message message, Map<String, List<UserId>> reactions, Iterable<Told> answers) {}
}
