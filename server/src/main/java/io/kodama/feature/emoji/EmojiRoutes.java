package io.kodama.feature.emoji;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Action;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.ApiResponse.Bytes;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.uploads.UploadPolicy;
import io.kodama.feature.emoji.CustomEmojiService.Outcome;
import io.kodama.feature.emoji.CustomEmojiStore.Emoji;
import io.kodama.feature.emoji.CustomEmojiStore.Image;
import io.kodama.model.EmojiName;
import io.kodama.model.UserId;
import io.kodama.platform.config.TeamConfig.PermittedUsers;
import io.kodama.platform.image.EmojiImageProcessor;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/**
 * Manages custom emoji. Images are served without authentication so that web pages can display
 * them. An image's URL is unguessable and changes when the image is replaced.
 */
final class EmojiRoutes implements Routes {

  /** Images are immutable, so browsers can cache them without revalidation. */
  private static final Map<String, String> IMAGE_HEADERS =
      Map.of(
          "Cache-Control", "private, max-age=31536000, immutable",
          "Content-Security-Policy", "default-src 'none'; sandbox",
          "Cross-Origin-Resource-Policy", "cross-origin");

  private final CustomEmojiStore store;
  private final UploadPolicy uploads;
  private final TeamSettingsService teamSettings;
  private final RoomAccess access;
  private final ApiRateLimits limits;
  private final CustomEmojiService emojiService;

  EmojiRoutes(
      CustomEmojiStore store,
      UploadPolicy uploads,
      TeamSettingsService teamSettings,
      RoomAccess access,
      ApiRateLimits limits,
      InstantSource clock) {
    this.store = store;
    this.uploads = uploads;
    this.teamSettings = teamSettings;
    this.access = access;
    this.limits = limits;
    this.emojiService = new CustomEmojiService(store, clock);
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/emoji", READ, this::list),
        Endpoint.upload(
                "PUT", "/emoji/:name", USER_WRITE, CustomEmojiService.MAX_IMAGE_BYTES, this::put)
            .audited(Action.EMOJI_SAVED),
        Endpoint.of("DELETE", "/emoji/:name", USER_WRITE, this::delete)
            .audited(Action.EMOJI_DELETED),
        Endpoint.unauthenticated("GET", "/emoji/pictures/:picture_id", this::getImage));
  }

  /**
   * @param mayAdd whether the caller may add emoji
   */
  record EmojiList(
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

  private ApiResponse list(ApiRequest request) {
    boolean mayAdd =
        request.requireUser().admin()
            || (teamSettings.current().emoji() == PermittedUsers.MEMBERS
                && !access.visibility().isGuest(request.userId()));
    return ApiResponse.ok(new EmojiList(store.list().stream().map(EmojiView::of).toList(), mayAdd));
  }

  private ApiResponse put(ApiRequest request) {
    EmojiName name = nameInPath(request);
    requirePermission(request, name);
    limits.checkProfileChange(request.userId());
    byte[] image = request.body().getBytes();
    uploads.requireUploadable(image);
    return switch (emojiService.put(name, image, request.userId())) {
      case Outcome.Added(Emoji emoji) -> ApiResponse.ok(EmojiView.of(emoji));
      case Outcome.TooMany() ->
          throw ApiException.invalid(
              "The server has reached the limit of "
                  + CustomEmojiStore.MAX_EMOJI
                  + " custom emoji. Delete one first.");
      case Outcome.InvalidImage() ->
          throw ApiException.invalid(
              "The request body must be a valid PNG, JPEG, WebP or GIF image.");
      case Outcome.TooLarge() ->
          throw ApiException.of(
              Code.TOO_LARGE,
              "The image is too large. An emoji can have at most 16 megapixels, or %d pixels per side if it is animated."
                  .formatted(EmojiImageProcessor.MAX_ANIMATED_SIDE));
    };
  }

  private ApiResponse delete(ApiRequest request) {
    EmojiName name = nameInPath(request);
    requirePermission(request, name);
    emojiService.delete(name);
    return ApiResponse.noContent();
  }

  private static EmojiName nameInPath(ApiRequest request) {
    return EmojiName.of(request.path().getOrDefault("name", ""))
        .orElseThrow(
            () ->
                ApiException.invalid(
                    "name must be 2 to 30 letters, digits, _, + or -, with at least one letter"));
  }

  /**
   * Checks that the caller may change the emoji. Members may change their own, and administrators
   * any.
   */
  private void requirePermission(ApiRequest request, EmojiName name) {
    if (request.requireUser().admin()) {
      return;
    }
    access.requireNonGuest(request.userId());
    if (teamSettings.current().emoji() == PermittedUsers.ADMINS) {
      throw ApiException.notAllowed("Only administrators can manage custom emoji on this server.");
    }
    if (store.find(name).filter(it -> !it.addedBy().equals(request.userId())).isPresent()) {
      throw ApiException.notAllowed(
          "Only the user who added this emoji or an administrator can change it.");
    }
  }

  private ApiResponse getImage(ApiRequest request) {
    Image image =
        store
            .findImage(request.keyInPath("picture_id"))
            .orElseThrow(() -> ApiException.notFound("emoji image with this picture_id"));
    byte[] bytes = new byte[image.bytes().remaining()];
    image.bytes().get(bytes);
    uploads.requireDownloadable(bytes);
    return new ApiResponse(200, new Bytes(bytes, image.contentType()), IMAGE_HEADERS);
  }
}
