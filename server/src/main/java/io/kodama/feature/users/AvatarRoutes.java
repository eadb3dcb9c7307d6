package io.kodama.feature.users;

import static io.kodama.core.rest.Permission.WRITE;

import io.kodama.core.api.CoreStores;
import io.kodama.core.audit.Exemption;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.uploads.UploadPolicy;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.ProfileStore.Avatar;
import io.kodama.model.UserId;
import io.kodama.platform.fileworker.IconConverter;
import io.kodama.platform.image.AvatarProcessor;
import io.kodama.platform.runtime.Hashes;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Replaces and deletes the caller's avatar. */
public final class AvatarRoutes implements Routes {

  /** Large enough for a phone photo. */
  public static final int MAX_BODY_BYTES = 12 * 1024 * 1024;

  private final ProfileStore profiles;
  private final OwnProfiles own;
  private final UploadPolicy uploads;
  private final ApiRateLimits limits;
  private final TeamSettingsService teamSettings;

  public AvatarRoutes(
      CoreStores stores,
      UploadPolicy uploads,
      ApiRateLimits limits,
      TeamSettingsService teamSettings) {
    this.profiles = stores.profiles();
    this.own = new OwnProfiles(stores.guard());
    this.uploads = uploads;
    this.limits = limits;
    this.teamSettings = teamSettings;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.upload("PUT", "/users/me/picture", WRITE, MAX_BODY_BYTES, this::put)
            .notAudited(Exemption.PERSONAL),
        Endpoint.of("DELETE", "/users/me/picture", WRITE, this::delete)
            .notAudited(Exemption.PERSONAL));
  }

  private ApiResponse put(ApiRequest request) {
    own.requireEditable(request);
    limits.checkProfileChange(request.userId());
    byte[] image = request.body().getBytes();
    uploads.requireUploadable(image);
    IconConverter.Result result = IconConverter.AVATAR.convert(image, request.userId());
    return switch (result.status()) {
      case CONVERTED -> {
        ByteBuffer large = result.images().getLast();
        String id = avatarId(request.userId(), large);
        yield replace(request, new Avatar(id, result.images().getFirst(), large));
      }
      case INVALID ->
          throw ApiException.invalid(
              "The request body must be a valid PNG, JPEG, WebP or GIF image.");
      case TOO_LARGE ->
          throw ApiException.of(
              Code.TOO_LARGE,
              "The image exceeds the maximum of "
                  + AvatarProcessor.MAX_PIXELS / 1_000_000
                  + " megapixels, or needs too much memory. Use a smaller image.");
    };
  }

  private ApiResponse delete(ApiRequest request) {
    own.requireEditable(request);
    limits.checkProfileChange(request.userId());
    return replace(request, null);
  }

  private ApiResponse replace(ApiRequest request, @Nullable Avatar avatar) {
    return ApiResponse.ok(
        SelfView.of(
            profiles.setAvatar(request.userId(), avatar).orElseThrow(ApiException::userDeleted),
            request.requireUser(),
            teamSettings,
            own));
  }

  private static String avatarId(UserId user, ByteBuffer avatar) {
    return Hashes.contentId(ByteBuffer.allocate(Long.BYTES).putLong(user.value()).array(), avatar);
  }
}
