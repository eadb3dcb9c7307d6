package io.kodama.feature.models;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Part;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.settings.ConfigChange;
import io.kodama.core.settings.RuntimeSettings;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.platform.version.ClusterVersions;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Returns the models that a user may use, sets a room's switch, and tests the settings. */
record ModelRoutes(
    Models models,
    RoomModelStore rooms,
    RoomAccess access,
    RuntimeSettings settings,
    ClusterVersions versions)
    implements Routes {

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ModelAccess(@Nullable Host chat, @Nullable Host speech) {}

  record Host(String host) {}

  record RoomModel(@Nullable Boolean allowed) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/model", Permission.USER_READ, this::get),
        Endpoint.of("GET", "/rooms/:room_id/model", Permission.USER_READ, this::getRoom),
        Endpoint.of("PUT", "/rooms/:room_id/model", Permission.USER_WRITE, this::setRoom)
            .audited(ModelAction.ROOM_MODEL_CHANGED),
        Endpoint.of("POST", "/admin/model/test", Permission.ADMIN_MANAGE, this::test)
            .notAudited(Exemption.READ_ONLY));
  }

  @Override
  public List<Part> parts() {
    return List.of(new Part(Part.Host.USER_STATE, "model", "/model"));
  }

  /** Runs no statement unless a model is connected. */
  private ApiResponse get(ApiRequest request) {
    ModelSettings current = models.settings();
    boolean isAvailable =
        current.isConnected()
            && versions.allows(ModelsFeature.GATE)
            && models.denial(request.requireUser()).isEmpty();
    return ApiResponse.ok(
        isAvailable
            ? new ModelAccess(hostOf(current.chat()), hostOf(current.speech()))
            : new ModelAccess(null, null));
  }

  private static @Nullable Host hostOf(Optional<ModelEndpoint> model) {
    return model.map(endpoint -> new Host(endpoint.url().getHost())).orElse(null);
  }

  private ApiResponse getRoom(ApiRequest request) {
    Membership member = access.requireMember(request.roomInPath(), request.userId());
    return ApiResponse.ok(new RoomModel(rooms.isAllowed(member.room())));
  }

  private ApiResponse setRoom(ApiRequest request) {
    Membership member = access.requireMember(request.roomInPath(), request.userId());
    access.guard().require(request.caller(), member, new RoomAction.Administer());
    boolean allowed = RequestFields.required(request.body(RoomModel.class).allowed(), "allowed");
    rooms.setAllowed(request.roomInPath(), allowed);
    return ApiResponse.ok(new RoomModel(allowed));
  }

  private ApiResponse test(ApiRequest request) {
    ModelSettings unsaved = settings.preview(ConfigChange.read(request)).get(ModelSettings.GROUP);
    if (unsaved.speechEndpoint().isEmpty()) {
      throw ApiException.invalid("model.url: required for a test");
    }
    return ApiResponse.ok(new ModelCheck(unsaved).run());
  }
}
