package io.kodama.model;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Builds drafts for tests. The default is a top-level text message with a random client ID. */
public final class DraftBuilder {

  private final RoomId room;
  private final UserId sender;
  private final String content;
  private final Instant acceptedAt;
  private UUID clientId = UUID.randomUUID();
  private String messageType = "text";
  private Draft.@Nullable Origin origin;
  private Placement placement = Placement.PLAIN;
  private List<FileId> fileIds = List.of();
  private List<Button> buttons = List.of();
  private MessageExtras extras = MessageExtras.NONE;

  public DraftBuilder(RoomId room, UserId sender, String content, Instant acceptedAt) {
    this.room = room;
    this.sender = sender;
    this.content = content;
    this.acceptedAt = acceptedAt;
  }

  public DraftBuilder clientId(UUID value) {
    clientId = value;
    return this;
  }

  public DraftBuilder messageType(String value) {
    messageType = value;
    return this;
  }

  public DraftBuilder origin(Draft.@Nullable Origin value) {
    origin = value;
    return this;
  }

  public DraftBuilder placement(Placement value) {
    placement = value;
    return this;
  }

  public DraftBuilder fileIds(List<FileId> value) {
    fileIds = value;
    return this;
  }

  public DraftBuilder buttons(List<Button> value) {
    buttons = value;
    return this;
  }

  public DraftBuilder extras(MessageExtras value) {
    extras = value;
    return this;
  }

  public Draft build() {
    return new Draft(
        room,
        sender,
        clientId,
        messageType,
        content,
        acceptedAt,
        origin,
        placement,
        fileIds,
        buttons,
        extras,
        null,
        false);
  }
}
