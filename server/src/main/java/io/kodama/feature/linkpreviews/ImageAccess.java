package io.kodama.feature.linkpreviews;

import io.kodama.core.api.CoreStores;
import io.kodama.feature.attachments.StagedFileStore;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.ids.IdGenerator;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Decides whether the path of an image still works. Thread-safe and blocking. */
record ImageAccess(CoreStores stores, InstantSource clock) {
  private static final Sql HAS_LOST_READER = Sql.of("has_lost_reader");
  private static final Sql IS_ACTIVE_MEMBER = Sql.of("is_active_member");
  private static final Sql LIST_VIEWS_OF_USER = Sql.of("list_views_of_user");
  private static final Sql FIND_VIEW_OF_BOT = Sql.of("find_view_of_bot");

  enum Decision {
    /** The path is its own credential. */
    ALLOWED,
    /** All readers of a message have the same path, and one of them has lost access. */
    NEEDS_TOKEN,
    ENDED
  }

  Decision decide(ImageSource source, String token) {
    return switch (source.owner()) {
      case null ->
          source.file().map(file -> decideWithoutOwner(file, token)).orElse(Decision.ALLOWED);
      case ImageOwner.StoredMessage(MessageKey key, boolean inChannel) ->
          findShowing(stores.messages().findStored(List.of(key)), token)
              .map(
                  message ->
                      source
                          .file()
                          .map(file -> decideFile(message, file.id(), inChannel))
                          .orElse(Decision.ALLOWED))
              .orElse(Decision.ENDED);
      case ImageOwner.EphemeralMessage(RoomId room, UserId reader, Instant expiresAt) ->
          allowIf(
              clock.instant().isBefore(expiresAt)
                  && stores
                      .database()
                      .query(IS_ACTIVE_MEMBER)
                      .set("room_id", room)
                      .set("user_id", reader)
                      .exists());
      case ImageOwner.View(UserId reader) ->
          allowIf(
              stores
                  .database()
                  .query(LIST_VIEWS_OF_USER)
                  .set("viewer", reader)
                  .set("token", token)
                  .exists());
    };
  }

  /** A path of 0.4.0 belongs to the message that has its file, or to the views that show it. */
  private Decision decideWithoutOwner(ImageSource.BotFile file, String token) {
    if (new ImageUpgradeStore(stores.database()).isPending()
        || stores
            .database()
            .query(FIND_VIEW_OF_BOT)
            .set("bot_id", file.bot())
            .set("token", token)
            .exists()) {
      return Decision.ALLOWED;
    }
    var origin =
        new StagedFileStore(stores.database()).findOrigins(List.of(file.id())).get(file.id());
    if (origin == null || origin.seq() == null) {
      return Decision.ENDED;
    }
    return findShowing(
            stores.messages().readRange(origin.room(), origin.seq(), origin.seq(), 1), token)
        .map(message -> decideFile(message, file.id(), false))
        .orElse(Decision.ENDED);
  }

  /** The messages of a deleted room are purged later. */
  private Optional<Message> findShowing(List<Message> messages, String token) {
    return messages.stream()
        .filter(
            message -> Objects.requireNonNullElse(message.extras().blocks(), "").contains(token))
        .filter(message -> stores.rooms().find(message.roomId()).isPresent())
        .findFirst();
  }

  private Decision decideFile(Message message, FileId file, boolean wasChannel) {
    Instant shownAt =
        Collections.max(List.of(message.timestamp(), IdGenerator.timeOf(file.value())));
    boolean hasLostReader =
        stores
            .database()
            .query(HAS_LOST_READER)
            .set("room_id", message.roomId())
            .set("author_id", message.userId())
            .set("since", shownAt)
            .set("was_channel", wasChannel)
            .exists();
    return hasLostReader ? Decision.NEEDS_TOKEN : Decision.ALLOWED;
  }

  private static Decision allowIf(boolean condition) {
    return condition ? Decision.ALLOWED : Decision.ENDED;
  }
}
