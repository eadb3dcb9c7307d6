package io.kodama.model;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A message that has been accepted but not yet committed, and so has no {@code seq}.
 *
 * @param clientId the sender's id for the message; with the room and the sender, it identifies the
 *     message permanently
 * @param content within the length limit of its type (see {@link MessageText}); empty if there are
 *     only files, whose names then replace it
 * @param acceptedAt when the server accepted it, by the accepting node's clock, with millisecond
 *     precision
 * @param origin the connection to notify of a later rejection; null if it was sent over HTTP
 * @param placement as requested by the sender; the referenced messages may be gone or may
 *     themselves be replies
 * @param fileIds the files requested by the sender, which may be gone
 * @param buttons the buttons shown below it
 * @param extras its poll, confirmation request, forwarded message or call summary
 * @param importedState null unless it comes from an import, which bypasses the ingest log and
 *     fetches no link previews
 * @param keepsThreadUnread whether a reply leaves its sender's read marker in the thread unchanged
 */
public record Draft(
    RoomId roomId,
    UserId userId,
    UUID clientId,
    String messageType,
    String content,
    Instant acceptedAt,
    @Nullable Origin origin,
    Placement placement,
    List<FileId> fileIds,
    List<Button> buttons,
    MessageExtras extras,
    @Nullable ImportedState importedState,
    boolean keepsThreadUnread) {

  public boolean imported() {
    return importedState != null;
  }

  public Draft asScheduled(Instant timestamp, boolean threadIsUnread) {
    return new Draft(
        roomId,
        userId,
        clientId,
        messageType,
        content,
        timestamp,
        origin,
        placement,
        fileIds,
        buttons,
        extras,
        importedState,
        threadIsUnread);
  }

  public Draft asImported(MessageExtras importedExtras) {
    return new Draft(
        roomId,
        userId,
        clientId,
        messageType,
        content,
        acceptedAt,
        origin,
        placement,
        fileIds,
        buttons,
        importedExtras,
        ImportedState.UNCHANGED,
        /* keepsThreadUnread= */ false);
  }

  /**
   * Identifies a WebSocket connection across the cluster.
   *
   * @param gatewayId the gateway process, unique to each start
   * @param connectionId unique within that process
   */
  public record Origin(String gatewayId, long connectionId) {}
}
