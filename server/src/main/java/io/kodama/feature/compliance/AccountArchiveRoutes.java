package io.kodama.feature.compliance;

import static io.kodama.core.rest.Permission.ADMIN_READ;
import static io.kodama.core.rest.Permission.USER_READ;

import io.kodama.core.audit.AuditStore;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.model.UserId;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/** Exports a user's personal data as one archive, for the user or for an administrator. */
record AccountArchiveRoutes(AccountArchive archive, AuditStore audit, InstantSource clock)
    implements Routes {

  static final Map<String, String> HEADERS =
      Map.of("Content-Disposition", "attachment; filename=\"kodama.zip\"");

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/users/me/archive", USER_READ, this::exportOwn)
            .audited(ComplianceAction.DATA_EXPORTED),
        Endpoint.of("GET", "/admin/users/:user_id/archive", ADMIN_READ, this::exportUser)
            .audited(ComplianceAction.DATA_EXPORTED));
  }

  private ApiResponse exportOwn(ApiRequest request) {
    return toResponse(archive.findUser(request.userId()).orElseThrow(ApiException::userDeleted));
  }

  private ApiResponse exportUser(ApiRequest request) {
    UserId user = request.userInPath();
    UserProfile person = archive.findUser(user).orElseThrow(() -> ApiException.notFound("user"));

    return toResponse(person);
  }

  private ApiResponse toResponse(UserProfile person) {
    audit.add(ComplianceAction.DATA_EXPORTED.on(person.user().userId()), clock.instant());
    return new ApiResponse(
        200,
        new ApiResponse.Stream(ZipArchiveWriter.CONTENT_TYPE, out -> archive.write(person, out)),
        HEADERS);
  }
}
