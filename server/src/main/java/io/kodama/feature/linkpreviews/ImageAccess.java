package io.kodama.feature.linkpreviews;

import io.kodama.core.api.CoreStores;
import io.kodama.feature.attachments.StagedFileStore;
import io.kodama.feature.linkpreviews.ImageReaders.Reader;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.ids.IdGenerator;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides whether the path of an image still works. Thread-safe and blocking. */
record ImageAccess(CoreStores stores, InstantSource clock) {
  private static final Sql HAS_LOST_READER = Sql.of("has_lost_reader");
  private static final Sql IS_ACTIVE_MEMBER = Sql.of("is_active_member");
  private static final Sql LIST_VIEWS_OF_USER = Sql.of("list_views_of_user");
  private static final Sql HAS_SIGNED_OUT = Sql.of("has_signed_out");
  private static final Sql MAY_STILL_PREVIEW = Sql.of("may_still_preview");

  /** How long after a message was sent its paths work without a key or an access token. */
  static final Duration SHARED_LIFETIME = Duration.ofHours(1);

  boolean allowsBlockImage(ImageSource source, String token, @Nullable Reader reader) {
    return switch (source.owner()) {
      case null -> allowsWithoutOwner(source, token, reader);
      case ImageOwner.StoredMessage(MessageKey key, boolean inChannel) ->
          findShowing(stores.messages().findStored(List.of(key)), token)
              .filter(message -> allows(message, shownAt(message, source), inChannel, reader))
              .isPresent();
      case ImageOwner.EphemeralMessage message -> allowsEphemeral(message, reader);
      case ImageOwner.View(UserId viewer) ->
          reader != null && reader.user().equals(viewer) && isInView(viewer, token);
    };
  }

  /** All sessions of the recipient get the same path, so a sign-out of any of them ends it. */
  private boolean allowsEphemeral(ImageOwner.EphemeralMessage message, @Nullable Reader reader) {
    Instant now = clock.instant();
    if (!now.isBefore(message.expiresAt()) || !isActiveMember(message.room(), message.reader())) {
      return false;
    }
    return (reader != null && reader.user().equals(message.reader()))
        || !stores
            .database()
            .query(HAS_SIGNED_OUT)
            .set("user_id", message.reader())
            .set("since", message.expiresAt().minus(ImageOwner.EphemeralMessage.LIFETIME))
            .set("now", now)
            .exists();
  }

  private boolean isInView(UserId viewer, String token) {
    return stores
        .database()
        .query(LIST_VIEWS_OF_USER)
        .set("viewer", viewer)
        .set("token", token)
        .exists();
  }

  boolean allowsLinkImage(RoomId room, long seq, @Nullable Reader reader) {
    return read(room, seq).stream()
        .anyMatch(message -> allows(message, message.timestamp(), false, reader));
  }

  /**
   * A stored path of 0.4.0 belongs to the message that a key names, to the message that has its
   * file, or to the reader's views that show it.
   */
  private boolean allowsWithoutOwner(ImageSource source, String token, @Nullable Reader reader) {
    ReaderLinks.Key key = reader == null ? null : reader.key();
    List<Message> owners;
    RoomId room = key == null ? null : key.room();
    if (key != null && room != null) {
      owners = read(room, key.seq());
    } else if (reader != null && isInView(reader.user(), token)) {
      return true;
    } else {
      owners = source.file().map(file -> findOrigin(file.id())).orElse(List.of());
    }
    return findShowing(owners, token)
        .filter(message -> allows(message, shownAt(message, source), false, reader))
        .isPresent();
  }

  private List<Message> findOrigin(FileId file) {
    var origin = new StagedFileStore(stores.database()).findOrigins(List.of(file)).get(file);
    return origin == null || origin.seq() == null ? List.of() : read(origin.room(), origin.seq());
  }

  private List<Message> read(RoomId room, long seq) {
    return stores.messages().readRange(room, seq, seq, 1);
  }

  /** The messages of a deleted room are purged later. */
  private Optional<Message> findShowing(List<Message> messages, String token) {
    return messages.stream()
        .filter(
            message -> Objects.requireNonNullElse(message.extras().blocks(), "").contains(token))
        .filter(message -> stores.rooms().find(message.roomId()).isPresent())
        .findFirst();
  }

  private static Instant shownAt(Message message, ImageSource source) {
    return source
        .file()
        .map(file -> IdGenerator.timeOf(file.id().value()))
        .filter(message.timestamp()::isBefore)
        .orElse(message.timestamp());
  }

  /**
   * A live frame gives all readers the same path, without a key. That path is its own credential
   * while the message is new, and until any of them loses access or signs out.
   */
  private boolean allows(
      Message message, Instant shownAt, boolean wasChannel, @Nullable Reader reader) {
    RoomId room = message.roomId();
    if (reader != null && isActiveMember(room, reader.user())) {
      return true;
    }
    ReaderLinks.Key key = reader == null ? null : reader.key();
    if (reader != null && key != null) {
      return stores
          .database()
          .query(MAY_STILL_PREVIEW)
          .set("room_id", room)
          .set("user_id", reader.user())
          .set("since", key.notBefore())
          .exists();
    }
    Instant now = clock.instant();
    return now.isBefore(message.timestamp().plus(SHARED_LIFETIME))
        && !stores
            .database()
            .query(HAS_LOST_READER)
            .set("room_id", room)
            .set("now", now)
            .set("since", shownAt)
            .set("was_channel", wasChannel)
            .exists();
  }

  private boolean isActiveMember(RoomId room, UserId user) {
    return stores
        .database()
        .query(IS_ACTIVE_MEMBER)
        .set("room_id", room)
        .set("user_id", user)
        .exists();
  }
}
