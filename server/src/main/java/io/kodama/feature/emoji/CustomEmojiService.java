package io.kodama.feature.emoji;

import io.kodama.feature.emoji.CustomEmojiStore.Emoji;
import io.kodama.feature.emoji.CustomEmojiStore.Image;
import io.kodama.model.EmojiName;
import io.kodama.model.UserId;
import io.kodama.platform.fileworker.IconConverter;
import io.kodama.platform.runtime.Hashes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;

/** Creates custom emoji from uploaded images. Thread-safe and blocking. */
public final class CustomEmojiService {

  /** Maximum image size in bytes. */
  public static final int MAX_IMAGE_BYTES = 256 * 1024;

  private final CustomEmojiStore store;
  private final InstantSource clock;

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
    IconConverter.Result result = IconConverter.EMOJI.convert(image, creator);
    return switch (result.status()) {
      case CONVERTED -> {
        ByteBuffer bytes = result.images().getFirst();
        String imageId = Hashes.contentId(name.text().getBytes(StandardCharsets.UTF_8), bytes);
        Emoji emoji = new Emoji(name, imageId, creator);
        yield store.put(emoji, new Image(bytes, result.contentType()), clock.instant())
            ? new Outcome.Added(emoji)
            : new Outcome.TooMany();
      }
      case INVALID -> new Outcome.InvalidImage();
      case TOO_LARGE -> new Outcome.TooLarge();
    };
  }

  void delete(EmojiName name) {
    store.delete(name, clock.instant());
  }
}
