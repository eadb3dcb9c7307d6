package io.kodama.feature.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.releases.ExternalServices;
import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;
import io.kodama.schema.ScenarioUser;
import java.util.Map;

/** Fills this feature's tables with marked data. */
final class McpMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) {
    ScenarioUser user = scenario.user();
    ExternalServices services = scenario.services();
    // The challenge and the verifier are the example of RFC 7636.
    user.call("POST /auth/assistants", "{'name':'%s'}", scenario.word());
    String redirect = services.receiver("/callback");
    String client =
        "redirect_uri=%s&client_id=%s"
            .formatted(
                redirect,
                user.call(
                        "POST /oauth/register",
                        "{'client_name':'Assistant','redirect_uris':['%s'],'token_endpoint_auth_method':'none'}",
                        redirect)
                    .text("client_id"));
    String page =
        user.api()
            .call(
                "GET",
                "/oauth/authorize?response_type=code&code_challenge_method=S256&code_challenge=E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM&"
                    + client,
                null,
                null)
            .headers()
            .firstValue("Location")
            .orElseThrow();
    String code =
        user.call(page.replaceFirst(".*/authorize/", "POST /auth/consents/"), "{'scope':'write'}")
            .text("redirect_url")
            .replaceFirst(".*[?&]code=([^&]+).*", "$1");
    String form =
        "grant_type=authorization_code&code_verifier=dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk&code="
            + code
            + "&"
            + client;
    user.api()
        .send(
            "POST",
            "/oauth/token",
            null,
            form.getBytes(UTF_8),
            Map.of("Content-Type", "application/x-www-form-urlencoded"))
        .requireSuccess();
  }
}
