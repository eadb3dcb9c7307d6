package io.kodama.feature.signin;

import io.kodama.feature.signin.passkey.FakeAuthenticator;
import io.kodama.feature.signin.twofactor.AuthenticatorApp;
import io.kodama.releases.ExternalServices;
import io.kodama.releases.PlainApiClient.Response;
import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;
import io.kodama.schema.ScenarioUser;
import java.time.Instant;
import java.util.Map;

/** Fills this feature's tables with marked data. */
final class SignInMarkerStep implements MarkerStep {

  private static final String PROOF = "{'password':'" + ScenarioUser.PASSWORD + "'}";

  @Override
  public void run(MarkerScenario scenario) {
    ScenarioUser admin = scenario.admin();
    ScenarioUser user = scenario.user();
    String marker = scenario.marker();
    ExternalServices services = scenario.services();
    user.api()
        .call(
            "POST",
            "/auth/login",
            null,
            Map.of("username", marker, "password", "a mistyped password"));
    user.call(
        "POST /auth/identities",
        "{'identity':'%s','password':'%s'}",
        services.identity(user.api(), marker),
        ScenarioUser.PASSWORD);
    admin.call(
        "POST /admin/users/" + user.id() + "/identities",
        "{'provider_id':'company','subject':'other %s'}",
        marker);
    admin.call("POST /admin/tokens", "{'user_ids':['%s'],'expires_in':86400}", user.id());
    Response options = user.call("POST /auth/passkeys/new", PROOF);
    String credential =
        new FakeAuthenticator()
            .createCredential(options.text("options"), ExternalServices.PUBLIC_URL);
    user.api()
        .call(
            "POST",
            "/auth/passkeys",
            user.token(),
            Map.of("ticket", options.text("ticket"), "credential", credential))
        .requireSuccess();
    user.call("POST /auth/qr-code", PROOF);
    Response setup = user.call("POST /auth/two-factor", PROOF);
    user.call(
        "PUT /auth/two-factor",
        "{'ticket':'%s','code':'%s'}",
        setup.text("ticket"),
        new AuthenticatorApp(setup.text("secret")).code(Instant.now(), 0));
  }
}
