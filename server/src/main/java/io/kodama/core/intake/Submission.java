package io.kodama.core.intake;

import io.kodama.model.Button;
import io.kodama.model.FileId;
import io.kodama.model.MessageText;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A message as its author sent it; nothing but its ids is checked yet.
 *
 * @param roomId null when it names a room that cannot exist
 * @param clientId the author's own id for it; with room and author it identifies the message
 *     forever
 * @param messageType null for {@link MessageText#DEFAULT_TYPE}
 * @param content may be empty where there are files
 * @param placement which messages it answers, if there are such
 * @param fileIds of files that wait for it in the room, if there are such
 * @param buttons below it; whoever takes it in knows that its author may give such
 */
public record Submission(
    @Nullable RoomId roomId,
    UUID clientId,
    @Nullable String messageType,
    String content,
    Placement placement,
    List<FileId> fileIds,
    List<Button> buttons) {

  /** One without buttons. */
  public Submission(
      @Nullable RoomId roomId,
      UUID clientId,
      @Nullable String messageType,
      String content,
      Placement placement,
      List<FileId> fileIds) {
    this(roomId, clientId, messageType, content, placement, fileIds, List.of());
  }

  /** One without files. */
  public Submission(
      @Nullable RoomId roomId,
      UUID clientId,
      @Nullable String messageType,
      String content,
      Placement placement) {
    this(roomId, clientId, messageType, content, placement, List.of());
  }

  /** Whether it says nothing besides its files. */
  boolean isFilesOnly() {
    return !fileIds.isEmpty() && (content.isEmpty() || MessageText.isBlank(messageType, content));
  }
}
