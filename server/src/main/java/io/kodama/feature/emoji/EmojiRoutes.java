package io.kodama.feature.emoji;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Answer.Bytes;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Limits;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.feature.emoji.EmojiMaker.Outcome;
import io.kodama.feature.emoji.EmojiStore.Emoji;
import io.kodama.feature.emoji.EmojiStore.Picture;
import io.kodama.model.EmojiName;
import io.kodama.model.UserId;
import io.kodama.platform.config.TeamConfig.Circle;
import io.kodama.platform.image.EmojiPicture;
import io.vertx.core.buffer.Buffer;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/**
 * Manages custom emoji. Images are served without authentication so that web pages can display
 * them. An image's URL is unguessable and changes when the image is replaced.
 */
public final class EmojiRoutes implements Routes {

  /** Images are immutable, so browsers can cache them without revalidation. */
  private static final Map<String, String> HEADERS =
      Map.of(
          "Cache-Control", "private, max-age=31536000, immutable",
          "Content-Security-Policy", "default-src 'none'; sandbox",
          "Cross-Origin-Resource-Policy", "cross-origin");

  private final EmojiStore store;
  private final TeamRules rules;
  private final Limits limits;
  private final EmojiMaker maker;

  public EmojiRoutes(EmojiStore store, TeamRules rules, Limits limits, InstantSource clock) {
    this.store = store;
    this.rules = rules;
    this.limits = limits;
    this.maker = new EmojiMaker(store, clock);
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/emoji", READ, this::list),
        Endpoint.upload("PUT", "/emoji/:name", USER_WRITE, EmojiMaker.MAX_PICTURE, this::put),
        Endpoint.of("DELETE", "/emoji/:name", USER_WRITE, this::remove),
        Endpoint.open("GET", "/emoji/pictures/:picture_id", this::show));
  }

  /**
   * @param mayAdd whether the caller may add emoji
   */
  record Listed(
      List<EmojiView> emoji, @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean mayAdd) {}

  /**
   * @param userId the user who added the emoji and may delete it
   */
  record EmojiView(String name, String url, UserId userId) {

    static EmojiView of(Emoji emoji) {
      return new EmojiView(
          emoji.name().text(), Api.BASE + "/emoji/pictures/" + emoji.pictureId(), emoji.addedBy());
    }
  }

  private Answer list(Call call) {
    boolean mayAdd = call.person().admin() || rules.now().emoji() == Circle.MEMBERS;
    return Answer.ok(new Listed(store.all().stream().map(EmojiView::of).toList(), mayAdd));
  }

  private Answer put(Call call) {
    EmojiName name = name(call);
    requireLeave(call, name);
    limits.profileBy(call.userId());
    return switch (maker.make(name, call.body().getBytes(), call.userId())) {
      case Outcome.Added(Emoji emoji) -> Answer.ok(EmojiView.of(emoji));
      case Outcome.TooMany() ->
          throw Problem.invalid("there are " + EmojiStore.MOST + " emoji already");
      case Outcome.NoPicture() ->
          throw Problem.invalid("the body must be a PNG, JPEG, WebP or GIF that can be read");
      case Outcome.TooLarge() ->
          throw Problem.of(
              Code.TOO_LARGE,
              "an emoji has at most 16 megapixels, and one that moves %d pixels on each side"
                  .formatted(EmojiPicture.MOVING_SIDE));
    };
  }

  private Answer remove(Call call) {
    EmojiName name = name(call);
    requireLeave(call, name);
    store.remove(name);
    return Answer.done();
  }

  private static EmojiName name(Call call) {
    return EmojiName.of(call.path().getOrDefault("name", ""))
        .orElseThrow(
            () ->
                Problem.invalid(
                    "name must be 2 to 30 letters, digits, _, + or -, with one letter at least"));
  }

  /**
   * Checks that the caller may change the emoji. Members may change their own, and administrators
   * any.
   */
  private void requireLeave(Call call, EmojiName name) {
    if (call.person().admin()) {
      return;
    }
    if (rules.now().emoji() == Circle.ADMINS) {
      throw Problem.notAllowed("on this server administrators choose the emoji");
    }
    if (store.find(name).filter(it -> !it.addedBy().equals(call.userId())).isPresent()) {
      throw Problem.notAllowed("somebody else added this emoji");
    }
  }

  private Answer show(Call call) {
    Picture picture =
        store
            .picture(call.path().getOrDefault("picture_id", ""))
            .orElseThrow(() -> Problem.notFound("picture"));
    byte[] bytes = new byte[picture.bytes().remaining()];
    picture.bytes().get(bytes);
    return new Answer(200, new Bytes(Buffer.buffer(bytes), picture.contentType()), HEADERS);
  }
}
