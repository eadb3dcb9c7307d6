package io.kodama.feature.attachments;

import static io.kodama.core.rest.Permission.ADMIN_READ;
import static io.kodama.core.rest.Permission.USER_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.feature.attachments.StorageUsageStore.Usage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reports storage usage: the user's own, or the total for administrators. */
record StorageUsageRoutes(StorageUsageStore usage, TeamSettingsService teamSettings)
    implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/users/me/files", USER_READ, this::getOwnUsage),
        Endpoint.of("GET", "/admin/files", ADMIN_READ, this::getTotalUsage));
  }

  /**
   * @param quota the limit in bytes, or null if unlimited
   */
  record StorageUsageResponse(
      long filesCount,
      long filesBytes,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long quota) {

    static StorageUsageResponse of(Usage usage, long quota) {
      return new StorageUsageResponse(usage.files(), usage.bytes(), quota == 0 ? null : quota);
    }
  }

  private ApiResponse getOwnUsage(ApiRequest request) {
    return ApiResponse.ok(
        StorageUsageResponse.of(
            usage.userUsage(request.userId()), teamSettings.current().fileQuotaPerPerson()));
  }

  private ApiResponse getTotalUsage(ApiRequest request) {
    return ApiResponse.ok(
        StorageUsageResponse.of(usage.totalUsage(), teamSettings.current().fileQuota()));
  }
}
