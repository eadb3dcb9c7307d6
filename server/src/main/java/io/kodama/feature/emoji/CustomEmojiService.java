package io.kodama.feature.emoji;

import io.kodama.feature.emoji.CustomEmojiStore.Emoji;
import io.kodama.feature.emoji.CustomEmojiStore.Image;
import io.kodama.model.EmojiName;
import io.kodama.model.UserId;
import io.kodama.platform.image.EmojiImageProcessor;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;

/** Creates custom emoji from uploaded images. Thread-safe and blocking. */
public final class CustomEmojiService {

  /** Maximum image size in bytes. */
  public static final int MAX_IMAGE_BYTES = 256 * 1024;

  private static final int ID_BYTES = 16;

  private final CustomEmojiStore store;
  private final InstantSource clock;
  private final EmojiImageProcessor imageProcessor = new EmojiImageProcessor();

  public CustomEmojiService(CustomEmojiStore store, InstantSource clock) {
    this.store = store;
    this.clock = clock;
  }

  /** The result of adding an emoji. */
  public sealed interface Outcome {

    record Added(Emoji emoji) implements Outcome {}

    /** The image is not a readable PNG, JPEG, WebP or GIF. */
    record InvalidImage() implements Outcome {}

    /** The image has too many pixels. */
    record TooLarge() implements Outcome {}

    /** The server already has {@link CustomEmojiStore#MAX_EMOJI} emoji. */
    record TooMany() implements Outcome {}
  }

  /** Adds an emoji or replaces its image. */
  public Outcome put(EmojiName name, byte[] image, UserId creator) {
    return switch (imageProcessor.process(image)) {
      case EmojiImageProcessor.Outcome.Processed(ByteBuffer bytes, String type) -> {
        Emoji emoji = new Emoji(name, imageId(name, bytes), creator);
        yield store.put(emoji, new Image(bytes, type), clock.instant())
            ? new Outcome.Added(emoji)
            : new Outcome.TooMany();
      }
      case EmojiImageProcessor.Outcome.InvalidImage() -> new Outcome.InvalidImage();
      case EmojiImageProcessor.Outcome.TooLarge() -> new Outcome.TooLarge();
    };
  }

  void delete(EmojiName name) {
    store.delete(name, clock.instant());
  }

  /** Returns an unguessable id that changes with the image. */
  private static String imageId(EmojiName name, ByteBuffer image) {
    try {
      MessageDigest sha = MessageDigest.getInstance("SHA-256");
      sha.update(name.text().getBytes(StandardCharsets.UTF_8));
      sha.update(image.duplicate());
      return Base64.getUrlEncoder()
          .withoutPadding()
          .encodeToString(Arrays.copyOf(sha.digest(), ID_BYTES));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available", e);
    }
  }
}
