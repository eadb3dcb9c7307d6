package io.kodama.app.api;

import static io.kodama.platform.version.Release.CURRENT;
import static io.kodama.platform.version.Release.PREVIOUS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.SharedRows;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.platform.version.GatedFeature;
import io.kodama.platform.version.UpgradePendingException;
import io.kodama.releases.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Fails for a new route whose effects the previous release may mishandle. */
class VersionGatingIT {

  /** New writing routes whose effects the previous release handles correctly. */
  private static final Set<String> SAFE_NEW_ROUTES = SharedRows.UNGATED_ROUTES.map().keySet();

  @Test
  void shouldRejectAGatedRouteUntilAllProcessesAreUpgraded() {
    ApiFixture fixture = ApiFixture.shared();
    var gate = new GatedFeature("notes", CURRENT, "Saving a note", "It keeps the note.");
    Api api = fixture.createApi();
    api.add(
        () ->
            List.of(
                Endpoint.unauthenticated("GET", "/gated", _ -> ApiResponse.noContent())
                    .gated(gate)));
    Endpoint.Handler handler = api.endpoints().getLast().handler();

    fixture.database.versions().setOldest(PREVIOUS);
    try {
      assertThatThrownBy(() -> handler.handle(null)).isInstanceOf(UpgradePendingException.class);
    } finally {
      fixture.database.versions().setOldest(CURRENT);
    }
    assertThat(handler.handle(null).status()).isEqualTo(204);
  }

  @Test
  void shouldGateOrExemptEveryNewWritingRoute() throws IOException {
    List<String> released =
        Files.readAllLines(Release.latest().folder().resolve("routes.txt")).stream()
            .map(line -> line.replace(Api.BASE, "").replaceAll("\\{(\\w+)}", ":$1"))
            .toList();

    assertThat(
            ApiFixture.shared().endpoints().stream()
                .filter(endpoint -> endpoint.gate() == null)
                .map(Endpoint::name))
        .filteredOn(name -> name.matches("(POST|PUT|PATCH|DELETE) .*"))
        .as("See docs/contribute/recipes.md#gate-a-feature")
        .isNotEmpty()
        .allMatch(name -> released.contains(name) || SAFE_NEW_ROUTES.contains(name));
  }
}
