package io.kodama.feature.importexport.imports;

import io.kodama.model.Button;
import io.kodama.model.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message of the source system.
 *
 * @param room the source id of the room
 * @param author the source id of the author, who need not be listed in the export
 * @param atMillis the time in epoch milliseconds
 * @param order the sort key within the room; ties keep the order in which they were read
 * @param id unique in the room, or nearly so: duplicates are distinguished by their order
 * @param thread the id of its thread's root message; null for none
 * @param inRoom whether a reply is also shown in the room
 * @param text in Kodama's Markdown
 * @param editedMillis 0 if never edited
 * @param note whether a message of another product is a shared note
 * @param own null unless the source is Kodama
 */
public record SourceMessage(
    String room,
    String author,
    long atMillis,
    long order,
    String id,
    @Nullable String thread,
    boolean inRoom,
    String text,
    long editedMillis,
    boolean pinned,
    List<SourceReaction> reactions,
    List<SourceFile> files,
    boolean note,
    @Nullable KodamaFields own) {

  /** Creates a message from another chat product. */
  public SourceMessage(
      String room,
      String author,
      long atMillis,
      long order,
      String id,
      @Nullable String thread,
      boolean inRoom,
      String text,
      long editedMillis,
      boolean pinned,
      List<SourceReaction> reactions,
      List<SourceFile> files) {
    this(
        room,
        author,
        atMillis,
        order,
        id,
        thread,
        inRoom,
        text,
        editedMillis,
        pinned,
        reactions,
        files,
        false,
        null);
  }

  SourceExtras extras() {
    if (own != null) {
      return own.extras();
    }
    return note ? SourceExtras.NOTE : SourceExtras.NONE;
  }

  /** Returns a rough size in memory, in bytes. */
  long size() {
    long size = text.length();
    for (SourceReaction reaction : reactions) {
      size += 100 + reaction.name().length() + reaction.user().length();
    }
    for (SourceFile file : files) {
      size += 100 + file.toString().length();
    }
    return own == null ? size : size + own.toString().length();
  }

  /**
   * The fields that only a Kodama export has.
   *
   * @param type the message type
   * @param quote the id of the quoted message; null for none
   * @param pinnedMillis 0 if unknown
   * @param mentions null if the export does not list them
   */
  public record KodamaFields(
      String type,
      @Nullable String quote,
      boolean quiet,
      long pinnedMillis,
      @Nullable List<SourceMention> mentions,
      List<Button> buttons,
      SourceExtras extras) {

    boolean isDeleted() {
      return type.equals(Message.DELETED_TYPE);
    }
  }

  /**
   * A mention, by code points in the text.
   *
   * @param user null for everyone
   */
  public record SourceMention(int from, int to, @Nullable String user) {}

  /**
   * @param name an emoji, or an emoji name with or without colons
   */
  public record SourceReaction(String name, String user) {}
}
