package io.kodama.model;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A message on its way: accepted from its sender, not yet committed, without {@code seq}.
 *
 * @param clientId the sender's own id; with room and sender it identifies the message forever
 * @param content as long as its type may have it, see {@link MessageText}; empty where there are
 *     only files, whose names take its place
 * @param acceptedAt when the server took it from the sender, by the clock of the accepting node,
 *     milliseconds
 * @param origin the connection that hears of a late refusal; null when it came over HTTP
 * @param placement as its sender wants it: the messages in it may be gone, or answers themselves
 * @param fileIds of its files as its sender wants them: they may be gone
 * @param buttons below it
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
    List<Button> buttons) {

  /** One without buttons. */
  public Draft(
      RoomId roomId,
      UserId userId,
      UUID clientId,
      String messageType,
      String content,
      Instant acceptedAt,
      @Nullable Origin origin,
      Placement placement,
      List<FileId> fileIds) {
    this(
        roomId,
        userId,
        clientId,
        messageType,
        content,
        acceptedAt,
        origin,
        placement,
        fileIds,
        List.of());
  }

  /** One without files. */
  public Draft(
      RoomId roomId,
      UserId userId,
      UUID clientId,
      String messageType,
      String content,
      Instant acceptedAt,
      @Nullable Origin origin,
      Placement placement) {
    this(roomId, userId, clientId, messageType, content, acceptedAt, origin, placement, List.of());
  }

  /** One that stands in the room and answers nothing. */
  public Draft(
      RoomId roomId,
      UserId userId,
      UUID clientId,
      String messageType,
      String content,
      Instant acceptedAt,
      @Nullable Origin origin) {
    this(roomId, userId, clientId, messageType, content, acceptedAt, origin, Placement.PLAIN);
  }

  /**
   * A WebSocket connection, as seen from everywhere in the cluster.
   *
   * @param gatewayId the running gateway process, unique to each start of it
   * @param connectionId unique within that process
   */
  public record Origin(String gatewayId, long connectionId) {}
}
