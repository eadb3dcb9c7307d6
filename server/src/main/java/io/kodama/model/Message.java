package io.kodama.model;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A committed message in its current state.
 *
 * @param seq its sequence number in the room: 1, 2, 3 … without gaps or reuse, and the same for all
 *     users
 * @param messageId globally unique and ordered by time; the delivery order is given by {@code seq}
 * @param timestamp when it was accepted, in UTC with millisecond precision; never used for ordering
 * @param mentions the mentions, in text order
 * @param files the attachments, in the sender's order
 * @param buttons the buttons below it, in the sender's order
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
    Revision revision,
    MessageExtras extras) {

  /** The type of a message that has only files. */
  public static final String FILE_TYPE = "file";

  /** The type of the message that records an ended call. Clients may also send it. */
  public static final String CALL_TYPE = "call";

  /** The type of a deleted message, whose content is removed for all users. */
  public static final String DELETED_TYPE = "deleted";

  /** The content of a deleted message, for clients that do not know the type. */
  public static final String DELETED_CONTENT = "—";

  /** Creates a plain, unchanged message. */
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
        Revision.NONE,
        MessageExtras.NONE);
  }

  /** Returns true if the message has only text and has never been changed. */
  public boolean isPlain() {
    return placement.isPlain()
        && mentions.isEmpty()
        && files.isEmpty()
        && buttons.isEmpty()
        && extras.isEmpty()
        && revision.equals(Revision.NONE);
  }

  /** Returns the message's own files, followed by the forwarded ones. */
  public List<Attachment> allFiles() {
    MessageExtras.Forwarded forwarded = extras.forwarded();
    return forwarded == null
        ? files
        : Stream.concat(files.stream(), forwarded.files().stream()).toList();
  }

  /** Returns what the author wrote: "" if the content only repeats file names or forwarded text. */
  public String ownText() {
    return messageType.equals(FILE_TYPE) ? "" : extras.ownText(content);
  }

  /** Returns true if it has own or forwarded files, but no text. */
  public boolean isFilesOnly() {
    return ownText().isEmpty() && extras.forwardedText().isEmpty() && !allFiles().isEmpty();
  }

  /** Returns the user who wrote the current text: the last editor of a note, or the author. */
  public UserId writer() {
    MessageExtras.Note note = extras.note();
    return note == null || note.editor() == null ? userId : note.editor();
  }

  /** Returns a copy for the notification of an edit, which has the editor and the edit's time. */
  public Message asEditBy(UserId editor) {
    Instant at = Objects.requireNonNullElse(revision.editedAt(), timestamp);
    return new Message(
        roomId,
        seq,
        messageId,
        editor,
        clientId,
        messageType,
        content,
        at,
        placement,
        mentions,
        files,
        buttons,
        revision,
        extras);
  }

  public boolean isDeleted() {
    return messageType.equals(DELETED_TYPE);
  }

  /**
   * Returns a copy with edited text.
   *
   * @param newMentions the mentions in the new text
   */
  public Message edited(String newContent, List<Mention> newMentions, Instant at) {
    return with(
        typeWithText(), newContent, placement, newMentions, files, buttons, revision.edited(at));
  }

  /** Returns a copy edited to remove the text, leaving only the files. */
  public Message withoutText(Instant at) {
    return withoutText().with(revision.edited(at));
  }

  /** Returns a copy with only the files, without marking it as edited. */
  public Message withoutText() {
    String names = Attachment.fallbackContent(files);
    return with(FILE_TYPE, names, placement, List.of(), files, buttons, revision);
  }

  /** Returns the type that this message has once it has text. */
  public String typeWithText() {
    return messageType.equals(FILE_TYPE) ? MessageText.DEFAULT_TYPE : messageType;
  }

  /** Returns a copy without text, mentions and extras. */
  public Message metadata() {
    return with(messageType, "", placement, List.of(), files, buttons, revision)
        .with(MessageExtras.NONE);
  }

  /** Returns the message's identity, position and state, with this text as its only content. */
  public Message withOnlyText(String text) {
    Revision state = new Revision(revision.rev(), revision.editedAt(), null, List.of(), null);
    return with(messageType, text, placement, List.of(), List.of(), List.of(), state)
        .with(MessageExtras.NONE.withStream(extras.stream()));
  }

  public Message withButtons(List<Button> newButtons) {
    return with(messageType, content, placement, mentions, files, newButtons, revision);
  }

  /** Returns the tombstone that remains after deletion. */
  public Message deleted() {
    return with(
            DELETED_TYPE,
            DELETED_CONTENT,
            placement.deleted(),
            List.of(),
            List.of(),
            List.of(),
            revision.deleted())
        .with(MessageExtras.NONE);
  }

  /** Returns whether the text has {@code @all}, {@code @here} or the handle of a group. */
  public boolean mentionsMany() {
    return !extras.groupMentions().isEmpty()
        || (!mentions.isEmpty() && mentions.stream().anyMatch(one -> one.userId() == null));
  }

  /**
   * @param at null to unpin
   */
  public Message pinned(@Nullable Instant at) {
    return with(revision.pinned(at));
  }

  public Message with(Placement newPlacement, List<Mention> newMentions) {
    return with(messageType, content, newPlacement, newMentions, files, buttons, revision);
  }

  /** Returns a copy with these files. If there is no text, the file names become the content. */
  public Message with(List<Attachment> newFiles) {
    String newContent =
        messageType.equals(FILE_TYPE) ? Attachment.fallbackContent(newFiles) : content;
    return with(messageType, newContent, placement, mentions, newFiles, buttons, revision);
  }

  public Message with(Revision newRevision) {
    return with(messageType, content, placement, mentions, files, buttons, newRevision);
  }

  public Message with(MessageExtras newExtras) {
    return newExtras.equals(extras)
        ? this
        : new Message(
            roomId,
            seq,
            messageId,
            userId,
            clientId,
            messageType,
            content,
            timestamp,
            placement,
            mentions,
            files,
            buttons,
            revision,
            newExtras);
  }

  public Message withReactions(List<Reaction> reactions) {
    return with(revision.withReactions(reactions));
  }

  /**
   * @param replies null if its thread has no replies left
   */
  public Message withReplies(@Nullable ThreadSummary replies) {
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
        newRevision,
        extras);
  }
}
