package io.kodama.core.intake;

import io.kodama.core.rules.CheckedContent;
import io.kodama.core.rules.RoomAction;
import io.kodama.model.Attachment;
import io.kodama.model.Button;
import io.kodama.model.FileId;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageText;
import io.kodama.model.Placement;
import io.kodama.model.Poll;
import io.kodama.model.RoomId;
import io.kodama.model.SendOptions;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A message as its author sent it. Only its ids have been validated.
 *
 * @param roomId null if the room id is invalid
 * @param clientId the author's id for the message; with the room and the author, it identifies the
 *     message permanently
 * @param messageType null for {@link MessageText#DEFAULT_TYPE}
 * @param content may be empty if there are files or a forwarded message
 * @param placement the messages it replies to, if any
 * @param fileIds the uploaded files to attach, if any
 * @param buttons the buttons shown below it; the caller has checked that the author may add them
 */
public record MessageSubmission(
    @Nullable RoomId roomId,
    UUID clientId,
    @Nullable String messageType,
    String content,
    Placement placement,
    List<FileId> fileIds,
    List<Button> buttons,
    SendOptions options) {

  /** Creates a submission without options. */
  public MessageSubmission(
      @Nullable RoomId roomId,
      UUID clientId,
      @Nullable String messageType,
      String content,
      Placement placement,
      List<FileId> fileIds,
      List<Button> buttons) {
    this(roomId, clientId, messageType, content, placement, fileIds, buttons, SendOptions.NONE);
  }

  /** Creates a submission without buttons. */
  public MessageSubmission(
      @Nullable RoomId roomId,
      UUID clientId,
      @Nullable String messageType,
      String content,
      Placement placement,
      List<FileId> fileIds) {
    this(roomId, clientId, messageType, content, placement, fileIds, List.of());
  }

  /** Creates a submission without files. */
  public MessageSubmission(
      @Nullable RoomId roomId,
      UUID clientId,
      @Nullable String messageType,
      String content,
      Placement placement) {
    this(roomId, clientId, messageType, content, placement, List.of());
  }

  /**
   * Validates the content. A note may be long. So may converted text, whose sender does not know
   * the limit.
   */
  MessageText.Check checkContent() {
    return options.preset().source() == null && options.preset().note() == null
        ? MessageText.check(messageType, content)
        : MessageText.checkLong(content);
  }

  /** Returns a copy with other files and another {@link SendOptions#preset}. */
  public MessageSubmission with(List<FileId> files, MessageExtras preset) {
    return new MessageSubmission(
        roomId,
        clientId,
        messageType,
        content,
        placement,
        files,
        buttons,
        new SendOptions(options.poll(), options.confirm(), options.forward(), preset));
  }

  /** Returns the approximate memory of this message until it is acknowledged, in KiB. */
  public int weight() {
    Poll poll = options.poll();
    int pollChars = poll == null ? 0 : poll.options().size() * Poll.MAX_OPTION_CODE_POINTS;
    return 1 + (content.length() + pollChars) / 512;
  }

  boolean hasTooManyFiles() {
    return fileIds.size()
        > (options.preset().blocks() == null
            ? Attachment.MAX_PER_MESSAGE
            : Attachment.MAX_WITH_BLOCKS);
  }

  boolean isInvalidNote() {
    return options.preset().note() != null
        && (!MessageText.isText(messageType) || options.forward() != null || !buttons.isEmpty());
  }

  /** Returns true if the message has files and no text. */
  boolean isFilesOnly() {
    return !fileIds.isEmpty()
        && options.forward() == null
        && (content.isEmpty() || MessageText.isBlank(messageType, content));
  }

  /** Returns true if the content must not be blank. A poll or a note always needs its text. */
  boolean needsText() {
    return options.poll() != null
        || options.preset().note() != null
        || (fileIds.isEmpty() && options.forward() == null);
  }

  /** Returns the content to store. A forward without a comment has the forwarded text. */
  String storedContent(MessageExtras extras) {
    if (extras.forwarded() != null && MessageText.isBlank(messageType, content)) {
      return extras.forwarded().content();
    }
    return isFilesOnly() ? "" : content;
  }

  /**
   * @param extras lacks the copy of a forward whose source was not read yet
   */
  public CheckedContent toCheckedContent(UserId author, MessageExtras extras) {
    boolean isComplete =
        !extras.streaming() && (options.forward() == null || extras.forwarded() != null);
    return new CheckedContent(
        Objects.requireNonNull(roomId),
        author,
        clientId,
        null,
        Objects.requireNonNullElse(messageType, MessageText.DEFAULT_TYPE),
        storedContent(extras),
        fileIds,
        buttons,
        extras,
        isComplete);
  }

  RoomAction toAction(MessageExtras extras) {
    return new RoomAction.Post(content, placement.isShownInRoom(), buttons, extras);
  }
}
