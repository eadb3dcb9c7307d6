package io.kodama.feature.importexport.imports;

import io.kodama.feature.importexport.imports.Source.LeftOut;
import io.kodama.model.Button;
import io.kodama.model.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What somebody said in another chat.
 *
 * @param room its id
 * @param author the id of a person, who need not have been told of
 * @param atMillis when, since 1970
 * @param order by which messages of a room stand in a row; those with the same in the order told
 * @param id unique in the room, or nearly: those with the same are told apart by their order
 * @param thread the id of the message that begins its thread; null for none
 * @param inRoom whether the room shows it too
 * @param text in Kodama's Markdown
 * @param editedMillis 0 for never
 * @param own null for one of another chat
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
    @Nullable Own own) {

  /** One of another chat. */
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
        null);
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
   * What only messages of another Kodama have.
   *
   * @param type the message's
   * @param quote the id of the message that it quotes; null for none
   * @param pinnedMillis 0 if unknown
   * @param mentions null if the export does not list them
   */
  public record Own(
      String type,
      @Nullable String quote,
      boolean quiet,
      long pinnedMillis,
      @Nullable List<SourceMention> mentions,
      List<Button> buttons) {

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
   * @param name between colons or not, or an emoji
   */
  public record SourceReaction(String name, String user) {}

  /**
   * @param path where it is in the export; null when it is not
   * @param url where it was; null when nobody knows
   */
  public record SourceFile(String name, @Nullable String path, @Nullable String url) {

    /** Why one does not come that cannot be had. */
    LeftOut whyNot() {
      return url == null ? LeftOut.FILE_GONE : LeftOut.FILE_ELSEWHERE;
    }

    /** Returns the name with the URL, but without the query, which can hold a download token. */
    String shown(String called) {
      return url == null ? called : called + " (" + url.split("[?#]", 2)[0] + ")";
    }
  }
}
