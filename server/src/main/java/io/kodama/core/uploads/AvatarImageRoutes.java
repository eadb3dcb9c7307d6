package io.kodama.core.uploads;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.ApiResponse.Bytes;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.ProfileStore;
import java.util.List;
import java.util.Map;

/**
 * Serves the avatars to which frames and responses link. They need no authentication, so that web
 * pages can display them. An avatar's URL is unguessable and changes when the image is replaced.
 */
public record AvatarImageRoutes(ProfileStore profiles, UploadPolicy uploads) implements Routes {

  /**
   * Avatars are immutable, so browsers can cache them without revalidation. Shared caches must not
   * store them.
   */
  private static final Map<String, String> IMAGE_HEADERS =
      Map.of(
          "Cache-Control", "private, max-age=31536000, immutable",
          "Content-Security-Policy", "default-src 'none'; sandbox",
          "Cross-Origin-Resource-Policy", "cross-origin");

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.unauthenticated("GET", "/pictures/:picture_id", this::get));
  }

  private ApiResponse get(ApiRequest request) {
    boolean large =
        switch (request.queryText("size")) {
          case null -> true;
          case "large" -> true;
          case "small" -> false;
          default -> throw ApiException.invalid("size must be small or large");
        };
    byte[] bytes =
        profiles
            .findAvatar(request.keyInPath("picture_id"), large)
            .orElseThrow(() -> ApiException.notFound("avatar with this picture_id"));
    uploads.requireDownloadable(bytes);
    return new ApiResponse(200, new Bytes(bytes, "image/jpeg"), IMAGE_HEADERS);
  }
}
