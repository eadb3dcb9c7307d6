package io.kodama.model;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A committed message in its present state.
 *
 * @param seq its place in the room: 1, 2, 3 … without gaps or reuse, the same for everyone
 * @param messageId unique in the system and ordered by time; not an order of delivery, that is
 *     {@code seq}
 * @param timestamp when it was accepted, UTC, milliseconds; never used to order anything
 * @param mentions whom its text names, in the order of the text
 * @param files that it has besides its text, in the order of its sender
 * @param buttons below it, in the order of its sender
 */
public record Message(
    RoomId roomId,
    long seq,
    MessageId messageId,
    UserId userId,
    UUID clientId,
    String messageType,
    String content,
    Instant timestamp,
    Placement placement,
    List<Mention> mentions,
    List<Attachment> files,
    List<Button> buttons,
    Revision revision) {

  /** The type of a message that is nothing but its files. */
  public static final String FILE_TYPE = "file";

  /** The type of a message that was deleted: what it said is gone for everybody. */
  public static final String DELETED_TYPE = "deleted";

  /** What stands in a deleted message, for clients that know no such type. */
  public static final String DELETED_CONTENT = "—";

  /** A plain message that nobody changed. */
  public Message(
      RoomId roomId,
      long seq,
      MessageId messageId,
      UserId userId,
      UUID clientId,
      String messageType,
      String content,
      Instant timestamp) {
    this(
        roomId,
        seq,
        messageId,
        userId,
        clientId,
        messageType,
        content,
        timestamp,
        Placement.PLAIN,
        List.of(),
        List.of(),
        List.of(),
        Revision.NONE);
  }

  /** Whether it is no more than its text, and nothing has happened to it. */
  public boolean isPlain() {
    return placement.isPlain()
        && mentions.isEmpty()
        && files.isEmpty()
        && buttons.isEmpty()
        && revision.equals(Revision.NONE);
  }

  public boolean isDeleted() {
    return messageType.equals(DELETED_TYPE);
  }

  /**
   * The same after its author wrote it anew.
   *
   * @param newMentions whom the new text names
   */
  public Message edited(String newContent, List<Mention> newMentions, Instant at) {
    return with(
        writtenType(), newContent, placement, newMentions, files, buttons, revision.edited(at));
  }

  /** The same after its author took the text away: what is left is its files. */
  public Message withoutText(Instant at) {
    return withoutText().with(revision.edited(at));
  }

  /** Its files alone, as if there had never been a text. */
  public Message withoutText() {
    String names = Attachment.content(files);
    return with(FILE_TYPE, names, placement, List.of(), files, buttons, revision);
  }

  /** The type that it has once there is a text. */
  public String writtenType() {
    return messageType.equals(FILE_TYPE) ? MessageText.DEFAULT_TYPE : messageType;
  }

  public Message withButtons(List<Button> newButtons) {
    return with(messageType, content, placement, mentions, files, newButtons, revision);
  }

  /** What is left of it for everybody. */
  public Message deleted() {
    return with(
        DELETED_TYPE,
        DELETED_CONTENT,
        placement.deleted(),
        List.of(),
        List.of(),
        List.of(),
        revision.deleted());
  }

  /**
   * @param at null: it is pinned no more
   */
  public Message pinned(@Nullable Instant at) {
    return with(revision.pinned(at));
  }

  public Message with(Placement newPlacement, List<Mention> newMentions) {
    return with(messageType, content, newPlacement, newMentions, files, buttons, revision);
  }

  /** The same with its files; where there is no text, their names stand for it. */
  public Message with(List<Attachment> newFiles) {
    String newContent = messageType.equals(FILE_TYPE) ? Attachment.content(newFiles) : content;
    return with(messageType, newContent, placement, mentions, newFiles, buttons, revision);
  }

  public Message with(Revision newRevision) {
    return with(messageType, content, placement, mentions, files, buttons, newRevision);
  }

  public Message withReactions(List<Reaction> reactions) {
    return with(revision.withReactions(reactions));
  }

  /**
   * @param replies null when nothing is left of its thread
   */
  public Message withReplies(@Nullable Replies replies) {
    return with(revision.withReplies(replies));
  }

  public Message withRev(long rev) {
    return with(revision.withRev(rev));
  }

  private Message with(
      String newType,
      String newContent,
      Placement newPlacement,
      List<Mention> newMentions,
      List<Attachment> newFiles,
      List<Button> newButtons,
      Revision newRevision) {
    return new Message(
        roomId,
        seq,
        messageId,
        userId,
        clientId,
        newType,
        newContent,
        timestamp,
        newPlacement,
        newMentions,
        newFiles,
        newButtons,
        newRevision);
  }
}
