package io.kodama.app.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An unlinked identity keeps no access to the account. */
@Tag("system")
class IdentityUnlinkingIT extends SignInPolicyScenario {

  private final String identities = "/admin/users/" + ann.id() + "/identities";

  private String identityId() {
    return key.get(identities).fieldValues("identities", "identity_id").getFirst();
  }

  @Test
  void shouldEndAllSessionsWhenAnAdministratorUnlinks() {
    ApiUser stranger = bySso(ann);
    TestResponse second = signIn(identity(ann.id()));
    TestResponse byQrCode = post("/auth/qr-code/sign-in", qrCode(stranger));
    ApiUser colleague = bySso(api.registerUser());
    String ticket = identity(ann.id());

    assertThat(key.delete(identities + "/" + identityId()).status()).isEqualTo(204);

    await().until(() -> stranger.get("/rooms").status() == 401);
    assertThat(refresh(second).code()).isEqualTo("invalid_refresh_token");
    assertThat(refresh(byQrCode).code()).isEqualTo("invalid_refresh_token");
    assertThat(signIn(ticket).status()).isBetween(400, 499);
    assertThat(colleague.get("/rooms").status()).isEqualTo(200);
    assertThat(session(login(ann)).get("/rooms").status()).isEqualTo(200);
  }

  @Test
  void shouldEndOnlyTheOtherSessionsOfTheProviderWhenTheUserUnlinks() {
    bySso(ann);
    TestResponse current = signIn(identity(ann.id()));
    TestResponse other = signIn(identity(ann.id()));
    TestResponse byPassword = login(ann);

    assertThat(session(current).delete("/auth/identities/" + identityId()).status()).isEqualTo(204);

    await().until(() -> session(other).get("/rooms").status() == 401);
    assertThat(refresh(other).code()).isEqualTo("invalid_refresh_token");
    assertThat(refresh(current).status()).isEqualTo(200);
    assertThat(refresh(byPassword).status()).isEqualTo(200);
  }

  @Test
  void shouldKeepSessionsWhenAPendingLinkIsDeleted() {
    TestResponse session = login(ann);
    key.post(identities, Map.of("provider_id", "company", "subject", ann.id()));

    assertThat(key.delete(identities + "/" + identityId()).status()).isEqualTo(204);

    assertThat(refresh(session).status()).isEqualTo(200);
  }
}
