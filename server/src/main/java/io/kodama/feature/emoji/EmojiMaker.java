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

/** Makes the server's own emoji of pictures that people have. Any thread; blocks. */
public final class EmojiMaker {

  /** Of a picture, in bytes. */
  public static final int MAX_PICTURE = 256 * 1024;

  private static final int ID_BYTES = 16;

  private final EmojiStore store;
  private final InstantSource clock;
  private final EmojiPicture pictures = new EmojiPicture();

  public EmojiMaker(EmojiStore store, InstantSource clock) {
    this.store = store;
    this.clock = clock;
  }

  /** What came of a picture. */
  public sealed interface Outcome {

    record Added(Emoji emoji) implements Outcome {}

    /** It is no PNG, JPEG, WebP or GIF that can be read. */
    record NoPicture() implements Outcome {}

    /** It has too many pixels. */
    record TooLarge() implements Outcome {}

    /** There are {@link EmojiStore#MOST} already. */
    record TooMany() implements Outcome {}
  }

  /** Adds one, or gives it another picture. */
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

  /** Another picture has another one, and nobody can guess it. */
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
