package io.kodama.feature.emoji;

import io.kodama.feature.emoji.EmojiStore.Emoji;
import io.kodama.feature.emoji.EmojiStore.Picture;
import io.kodama.model.EmojiName;
import io.kodama.model.UserId;
import io.kodama.platform.image.EmojiPicture;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;

/** Creates custom emoji from uploaded images. Thread-safe and blocking. */
public final class EmojiMaker {

  /** Maximum image size in bytes. */
  public static final int MAX_PICTURE = 256 * 1024;

  private static final int ID_BYTES = 16;

  private final EmojiStore store;
  private final InstantSource clock;
  private final EmojiPicture pictures = new EmojiPicture();

  public EmojiMaker(EmojiStore store, InstantSource clock) {
    this.store = store;
    this.clock = clock;
  }

  /** The result of adding an emoji. */
  public sealed interface Outcome {

    record Added(Emoji emoji) implements Outcome {}

    /** The image is not a readable PNG, JPEG, WebP or GIF. */
    record NoPicture() implements Outcome {}

    /** The image has too many pixels. */
    record TooLarge() implements Outcome {}

    /** The server already has {@link EmojiStore#MOST} emoji. */
    record TooMany() implements Outcome {}
  }

  /** Adds an emoji or replaces its image. */
  public Outcome make(EmojiName name, byte[] picture, UserId by) {
    return switch (pictures.make(picture)) {
      case EmojiPicture.Outcome.Made(ByteBuffer bytes, String type) -> {
        Emoji emoji = new Emoji(name, id(name, bytes), by);
        yield store.put(emoji, new Picture(bytes, type), clock.instant())
            ? new Outcome.Added(emoji)
            : new Outcome.TooMany();
      }
      case EmojiPicture.Outcome.NoPicture() -> new Outcome.NoPicture();
      case EmojiPicture.Outcome.TooLarge() -> new Outcome.TooLarge();
    };
  }

  /** Returns an unguessable id that changes with the image. */
  private static String id(EmojiName name, ByteBuffer picture) {
    try {
      MessageDigest sha = MessageDigest.getInstance("SHA-256");
      sha.update(name.text().getBytes(StandardCharsets.UTF_8));
      sha.update(picture.duplicate());
      return Base64.getUrlEncoder()
          .withoutPadding()
          .encodeToString(Arrays.copyOf(sha.digest(), ID_BYTES));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-256", e);
    }
  }
}
