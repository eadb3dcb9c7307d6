package io.kodama.feature.ldap;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.Routes;
import io.kodama.core.settings.ConfigChange;
import io.kodama.core.settings.RuntimeSettings;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The status, connection test and manual sync. The scheduler is empty while LDAP is off. */
public record LdapRoutes(
    RuntimeSettings settings, Supplier<Optional<SyncScheduler>> scheduler, InstantSource clock)
    implements Routes {
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record StatusResponse(
      boolean configured,
      @Nullable String url,
      @Nullable Boolean running,
      @Nullable SyncReport lastSync,
      @Nullable SyncReport lastDryRun) {}

  public record SyncRequest(@Nullable Boolean dryRun, @Nullable Boolean force) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/admin/ldap", Permission.ADMIN_READ, _ -> status()),
        Endpoint.of("POST", "/admin/ldap/test", Permission.ADMIN_MANAGE, this::test)
            .notAudited(Exemption.READ_ONLY),
        Endpoint.of("POST", "/admin/ldap/sync", Permission.ADMIN_MANAGE, this::sync)
            .audited(Action.DIRECTORY_SYNCED, Action.DIRECTORY_SYNC_STOPPED));
  }

  private ApiResponse status() {
    return ApiResponse.ok(
        scheduler
            .get()
            .map(SyncScheduler::refresh)
            .map(
                state ->
                    new StatusResponse(
                        true,
                        settings
                            .get(LdapSettings.GROUP)
                            .map(config -> config.server().toString())
                            .orElse(null),
                        state.running(),
                        state.lastSync(),
                        state.lastDryRun()))
            .orElse(new StatusResponse(false, null, null, null, null)));
  }

  private ApiResponse test(ApiRequest request) {
    Map<String, @Nullable String> unsaved =
        request.body().length() == 0 ? null : request.body(ConfigChange.class).values();
    Optional<LdapConfig> config =
        (unsaved == null ? settings.current().config() : settings.preview(unsaved))
            .get(LdapSettings.GROUP);
    return ApiResponse.ok(
        ConnectionCheck.run(config.orElseThrow(LdapRoutes::notConfigured), clock.instant()));
  }

  private ApiResponse sync(ApiRequest request) {
    SyncRequest body =
        request.body().length() == 0
            ? new SyncRequest(null, null)
            : request.body(SyncRequest.class);
    var options =
        new DirectorySync.Options(
            Boolean.TRUE.equals(body.dryRun()), Boolean.TRUE.equals(body.force()), request.actor());
    if (!scheduler.get().orElseThrow(LdapRoutes::notConfigured).start(options)) {
      throw ApiException.of(
          Code.SYNC_RUNNING, "A sync is already running. Try again when it has finished.");
    }
    return new ApiResponse(202, null);
  }

  private static ApiException notConfigured() {
    return ApiException.of(Code.NOT_CONFIGURED, "LDAP is not configured. Set ldap.url.");
  }
}
