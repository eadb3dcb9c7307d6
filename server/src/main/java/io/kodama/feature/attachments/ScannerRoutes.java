package io.kodama.feature.attachments;

import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.Routes;
import io.kodama.core.settings.ConfigChange;
import io.kodama.core.settings.RuntimeSettings;
import io.kodama.core.uploads.ClamdClient;
import io.kodama.core.uploads.UploadSettings;
import java.util.List;
import java.util.Optional;

/** Lets administrators test the virus scanner, also with settings that are not saved yet. */
record ScannerRoutes(RuntimeSettings settings) implements Routes {

  record TestResult(boolean ok, String detail, boolean reportsLimits) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/admin/uploads/test", Permission.ADMIN_MANAGE, this::test)
            .notAudited(Exemption.READ_ONLY));
  }

  private ApiResponse test(ApiRequest request) {
    Optional<ClamdClient> scanner =
        settings.preview(ConfigChange.read(request)).get(UploadSettings.GROUP).scanner();
    Optional<String> problem =
        scanner.isEmpty()
            ? Optional.of("Scanning is off. Set uploads.clamd.")
            : scanner.get().test();
    return ApiResponse.ok(
        problem
            .map(detail -> new TestResult(false, detail, false))
            .orElseGet(() -> new TestResult(true, "", scanner.orElseThrow().reportsLimits())));
  }
}
