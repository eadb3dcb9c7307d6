package io.kodama.feature.users;

import static io.kodama.core.rest.Permission.WRITE;

import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Answer.Bytes;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Limits;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.ProfileStore.Picture;
import io.kodama.model.UserId;
import io.kodama.platform.image.SquarePictures;
import io.kodama.platform.image.SquarePictures.Outcome;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Manages avatars. They are served without authentication so that web pages can display them. An
 * avatar's URL is unguessable and changes when the image is replaced.
 */
public final class PictureRoutes implements Routes {

  /** Large enough for a phone photo. */
  public static final int MAX_BODY = 12 * 1024 * 1024;

  private static final int ID_BYTES = 16;
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /**
   * Avatars are immutable, so browsers can cache them without revalidation. Shared caches must not
   * store them.
   */
  private static final Map<String, String> HEADERS =
      Map.of(
          "Cache-Control", "private, max-age=31536000, immutable",
          "Content-Security-Policy", "default-src 'none'; sandbox",
          "Cross-Origin-Resource-Policy", "cross-origin");

  private final ProfileStore profiles;
  private final Limits limits;
  private final SquarePictures squares = new SquarePictures(PATIENCE);

  public PictureRoutes(ProfileStore profiles, Limits limits) {
    this.profiles = profiles;
    this.limits = limits;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.upload("PUT", "/users/me/picture", WRITE, MAX_BODY, this::put),
        Endpoint.of("DELETE", "/users/me/picture", WRITE, this::remove),
        Endpoint.open("GET", "/pictures/:picture_id", this::show));
  }

  private Answer put(Call call) {
    limits.profileBy(call.userId());
    return switch (make(call.body().getBytes())) {
      case Outcome.Made(ByteBuffer small, ByteBuffer large) ->
          replace(call.userId(), new Picture(id(call.userId(), large), small, large));
      case Outcome.NoPicture() ->
          throw Problem.invalid("the body must be a PNG, JPEG, WebP or GIF that can be read");
      case Outcome.TooLarge() ->
          throw Problem.of(
              Code.TOO_LARGE,
              "a picture has at most " + SquarePictures.MAX_PIXELS / 1_000_000 + " megapixels");
      case Outcome.Busy() ->
          throw Problem.busy("too many pictures are being worked on", Duration.ofSeconds(5));
    };
  }

  private Outcome make(byte[] bytes) {
    try {
      return squares.make(bytes);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Outcome.Busy();
    }
  }

  private Answer remove(Call call) {
    limits.profileBy(call.userId());
    return replace(call.userId(), null);
  }

  private Answer replace(UserId user, @Nullable Picture picture) {
    return Answer.ok(Self.of(profiles.setPicture(user, picture).orElseThrow(Problem::userDeleted)));
  }

  private Answer show(Call call) {
    boolean large =
        switch (call.text("size")) {
          case null -> true;
          case "large" -> true;
          case "small" -> false;
          default -> throw Problem.invalid("size must be small or large");
        };
    byte[] bytes =
        profiles
            .picture(call.path().getOrDefault("picture_id", ""), large)
            .orElseThrow(() -> Problem.notFound("picture"));
    return new Answer(200, new Bytes(Buffer.buffer(bytes), "image/jpeg"), HEADERS);
  }

  private static String id(UserId user, ByteBuffer picture) {
    try {
      MessageDigest sha = MessageDigest.getInstance("SHA-256");
      sha.update(ByteBuffer.allocate(Long.BYTES).putLong(user.value()).flip());
      sha.update(picture.duplicate());
      return Base64.getUrlEncoder()
          .withoutPadding()
          .encodeToString(Arrays.copyOf(sha.digest(), ID_BYTES));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-256", e);
    }
  }
}
