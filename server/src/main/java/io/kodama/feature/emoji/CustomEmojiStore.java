package io.kodama.feature.emoji;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.EmojiName;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Custom emoji and their images. Each call is one transaction. */
public final class CustomEmojiStore {

  // Stores custom emoji and their images in PostgreSQL, so that every backup includes them.

  /** The maximum number of custom emoji. */
  public static final int MAX_EMOJI = 2_000;

  private static final Sql LIST = Sql.of(CustomEmojiStore.class, "list_emoji");
  private static final Sql FIND = Sql.of(CustomEmojiStore.class, "find_emoji");
  private static final Sql COUNT = Sql.of(CustomEmojiStore.class, "count_emoji");
  private static final Sql UPSERT_EMOJI = Sql.of(CustomEmojiStore.class, "upsert_emoji");
  private static final Sql DELETE = Sql.of(CustomEmojiStore.class, "delete_emoji");
  private static final Sql FIND_EMOJI_IMAGE = Sql.of(CustomEmojiStore.class, "find_emoji_image");

  private final ChatDatabase database;

  public CustomEmojiStore(ChatDatabase database) {
    this.database = database;
  }

  /** Returns all custom emoji, ordered by name. */
  public List<Emoji> list() {
    return database.autocommit(
        "list emoji",
        connection -> {
          try (Query statement = LIST.on(connection)) {
            return statement.all(CustomEmojiStore::readEmoji);
          }
        });
  }

  private static Emoji readEmoji(ResultSet row) throws SQLException {
    return new Emoji(new EmojiName(row.getString(1)), row.getString(2), new UserId(row.getLong(3)));
  }

  public Optional<Emoji> find(EmojiName name) {
    return database.autocommit("find an emoji", connection -> find(connection, name));
  }

  private static Optional<Emoji> find(Connection connection, EmojiName name) throws SQLException {
    try (Query statement = FIND.on(connection)) {
      statement.set("name", name.text());
      return statement.one(CustomEmojiStore::readEmoji);
    }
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
          try (Query statement = UPSERT_EMOJI.on(connection)) {
            statement.set("name", emoji.name().text());
            statement.set("picture_id", emoji.pictureId());
            statement.set("content_type", image.contentType());
            statement.set("picture", image.bytes());
            statement.set("user_id", emoji.addedBy().value());
            statement.set("now", now);
            statement.update();
          }
          return true;
        });
  }

  private static long count(Connection connection) throws SQLException {
    try (Query statement = COUNT.on(connection)) {
      return statement.one(row -> row.getLong(1)).orElse(0L);
    }
  }

  /** Deletes an emoji, if it exists. */
  public void delete(EmojiName name) {
    database.autocommit(
        "remove an emoji",
        connection -> {
          try (Query statement = DELETE.on(connection)) {
            statement.set("name", name.text());
            return statement.update();
          }
        });
  }

  public Optional<Image> findImage(String pictureId) {
    return database.autocommit(
        "read the picture of an emoji",
        connection -> {
          try (Query statement = FIND_EMOJI_IMAGE.on(connection)) {
            statement.set("picture_id", pictureId);
            return statement.one(
                row ->
                    new Image(
                        ByteBuffer.wrap(row.getBytes(1)).asReadOnlyBuffer(), row.getString(2)));
          }
        });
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
