package io.kodama.feature.emoji;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.EmojiName;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Custom emoji and their images. Each call is one transaction. Images are stored in PostgreSQL, so
 * that every backup includes them.
 */
public record CustomEmojiStore(ChatDatabase database) {

  /** The maximum number of custom emoji. */
  public static final int MAX_EMOJI = 2_000;

  private static final Sql LIST = Sql.of("list_emoji");
  private static final Sql FIND = Sql.of("find_emoji");
  private static final Sql COUNT = Sql.of("count_emoji");
  private static final Sql UPSERT_EMOJI = Sql.of("upsert_emoji");
  private static final Sql DELETE = Sql.of("delete_emoji");
  private static final Sql FIND_EMOJI_IMAGE = Sql.of("find_emoji_image");

  /** Returns all custom emoji, ordered by name. */
  public List<Emoji> list() {
    return database.query(LIST).all(CustomEmojiStore::readEmoji);
  }

  private static Emoji readEmoji(ResultSet row) throws SQLException {
    return new Emoji(new EmojiName(row.getString(1)), row.getString(2), new UserId(row.getLong(3)));
  }

  public Optional<Emoji> find(EmojiName name) {
    return database.autocommit("find an emoji", connection -> find(connection, name));
  }

  private static Optional<Emoji> find(Connection connection, EmojiName name) throws SQLException {
    return FIND.on(connection).set("name", name.text()).one(CustomEmojiStore::readEmoji);
  }

  /**
   * Adds an emoji or replaces its image. Returns false if there are already {@link #MAX_EMOJI}.
   * Concurrent calls can exceed the limit slightly.
   */
  public boolean put(Emoji emoji, Image image, Instant now) {
    return database.transact(
        "add an emoji",
        connection -> {
          if (find(connection, emoji.name()).isEmpty() && count(connection) >= MAX_EMOJI) {
            return false;
          }
          UPSERT_EMOJI
              .on(connection)
              .set("name", emoji.name().text())
              .set("picture_id", emoji.pictureId())
              .set("content_type", image.contentType())
              .set("picture", image.bytes())
              .set("user_id", emoji.addedBy())
              .set("now", now)
              .update();
          new AuditLogWriter(connection, now).add(Action.EMOJI_SAVED.on(emoji.name().text()));
          return true;
        });
  }

  private static long count(Connection connection) throws SQLException {
    return COUNT.on(connection).one(row -> row.getLong(1)).orElse(0L);
  }

  /** Deletes an emoji, if it exists. */
  public void delete(EmojiName name, Instant now) {
    database.transact(
        "delete an emoji",
        connection -> {
          if (DELETE.on(connection).set("name", name.text()).updateAny()) {
            new AuditLogWriter(connection, now).add(Action.EMOJI_DELETED.on(name.text()));
          }
          return true;
        });
  }

  public Optional<Image> findImage(String pictureId) {
    return database
        .query(FIND_EMOJI_IMAGE)
        .set("picture_id", pictureId)
        .one(
            row ->
                new Image(ByteBuffer.wrap(row.getBytes(1)).asReadOnlyBuffer(), row.getString(2)));
  }

  /**
   * A custom emoji.
   *
   * @param pictureId the ID in the image's URL
   * @param addedBy the creator, who may have been deleted
   */
  public record Emoji(EmojiName name, String pictureId, UserId addedBy) {}

  public record Image(ByteBuffer bytes, String contentType) {}
}
