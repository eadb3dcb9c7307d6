package io.kodama.feature.compliance;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Action;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.model.RoomId;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamConfig.RoomOverridePolicy;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Manages a room's retention period. Members can read it. Server administrators can change it, and
 * so can the room owner if the server settings allow that.
 */
public record RetentionRoutes(
    RetentionStore store, RoomAccess access, TeamSettingsService teamSettings, InstantSource clock)
    implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/rooms/:room_id/retention", USER_READ, this::get),
        Endpoint.of("PUT", "/rooms/:room_id/retention", USER_WRITE, this::put)
            .readOnly(ReadOnlyFields.inUpdate("server_retention_days may_change").changing("own"))
            .audited(Action.RETENTION_CHANGED),
        Endpoint.of("DELETE", "/rooms/:room_id/retention", USER_WRITE, this::resetToDefault)
            .audited(Action.RETENTION_CHANGED));
  }

  public record RetentionRequest(@Nullable Long retentionDays) {}

  /**
   * @param retentionDays 0 to keep messages permanently
   * @param serverRetentionDays the default for rooms without an override
   * @param own whether the room overrides the default
   * @param mayChange whether the caller may set an override
   */
  record RetentionView(
      int retentionDays, int serverRetentionDays, boolean own, boolean mayChange) {}

  private ApiResponse get(ApiRequest request) {
    TeamConfig settings = teamSettings.current();
    RoomId room = request.roomInPath();
    boolean mayChange = mayChange(request, room, settings);
    OptionalInt own = store.findRetentionDays(room);
    return ApiResponse.ok(
        new RetentionView(
            own.orElse(settings.retentionDays()),
            settings.retentionDays(),
            own.isPresent(),
            mayChange));
  }

  private ApiResponse put(ApiRequest request) {
    long days =
        RequestFields.required(
            request.body(RetentionRequest.class).retentionDays(), "retention_days");
    if (days < 0 || days > TeamConfig.MAX_RETENTION_DAYS) {
      throw ApiException.invalid("retention_days must be 0 to " + TeamConfig.MAX_RETENTION_DAYS);
    }
    return set(request, OptionalInt.of((int) days));
  }

  private ApiResponse resetToDefault(ApiRequest request) {
    return set(request, OptionalInt.empty());
  }

  private ApiResponse set(ApiRequest request, OptionalInt days) {
    RoomId room = request.roomInPath();
    if (!request.requireUser().admin()) {
      access.require(room, request.userId(), new RoomAction.SetRetention());
    }
    if (!mayChange(request, room, teamSettings.current())) {
      throw ApiException.notAllowed(
          "You do not have permission to change the retention period of this room.");
    }
    store.setRetentionDays(room, days, request.actor(), clock.instant());
    return get(request);
  }

  /**
   * Returns whether the caller may change the period. Throws 404 if the caller cannot see the room.
   */
  private boolean mayChange(ApiRequest request, RoomId room, TeamConfig settings) {
    if (request.requireUser().admin()) {
      if (access.rooms().find(room).isEmpty()) {
        throw RoomAccess.notFound();
      }
      return true;
    }
    Membership member = access.requireMember(room, request.userId());
    return access.guard().allows(member, new RoomAction.SetRetention())
        && settings.roomRetention() == RoomOverridePolicy.OWNERS;
  }
}
