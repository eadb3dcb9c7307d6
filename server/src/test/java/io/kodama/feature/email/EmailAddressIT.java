package io.kodama.feature.email;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.store.Actor;
import io.kodama.feature.scim.ScimClient;
import io.kodama.feature.signin.password.PasswordResetCodes;
import io.kodama.feature.signin.password.PasswordResetStore;
import io.kodama.platform.mail.Email;
import io.kodama.platform.mail.MailTransport;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Tests how users change their own email address. */
class EmailAddressIT {
  private static final String PATH = "/users/me/email";
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.registerUser();
  private final String address = api.newUsername() + "@office.example";
  private final List<Email> sent = new CopyOnWriteArrayList<>();
  private final EmailChangeStore store = new EmailChangeStore(api.database);

  private TestResponse request(String email) {
    return ann.put(PATH, Map.of("email", email, "password", ApiFixture.PASSWORD));
  }

  private static TestResponse verify(ApiUser user, String code) {
    return user.post(PATH + "/verify", Map.of("code", code));
  }

  private String requestCode() {
    assertThat(request(address).text("pending_email")).isEqualTo(address);
    return store.issueCode(ann.userId(), address, Instant.now()).orElseThrow();
  }

  private String awaitEmailTo(String to) {
    try (var _ =
        api.startMailer(
            email -> {
              sent.add(email);
              return new MailTransport.Outcome.Accepted();
            },
            InstantSource.system())) {
      return await()
          .until(
              () -> sent.stream().filter(email -> email.to().equals(to)).findFirst(),
              Optional::isPresent)
          .orElseThrow()
          .text();
    }
  }

  @Test
  void shouldUseAddressOnlyAfterItsUserVerifiesIt() {
    String old = "old." + address;
    api.updateUser(ann, "email", old);
    String reset =
        new PasswordResetCodes(new PasswordResetStore(api.database), InstantSource.system())
            .create(ann.userId(), Actor.OPERATOR)
            .orElseThrow()
            .code();

    assertThat(request(address).text("email")).isEqualTo(old);
    String code = awaitEmailTo(address).replaceFirst("(?s).*/settings\\?verify=(\\w+).*", "$1");
    assertThat(new EmailOutbox(api.database).findRecipient(ann.userId()).orElseThrow().address())
        .isEqualTo(old);
    assertThat(verify(api.registerUser(), code).code()).isEqualTo("wrong_code");

    assertThat(verify(ann, code).text("email")).isEqualTo(address);
    assertThat(verify(ann, code).code()).isEqualTo("wrong_code");
    assertThat(awaitEmailTo(old)).contains(ann.username(), "was changed");
    assertThat(
            api.client
                .call(
                    null,
                    "POST",
                    "/auth/reset",
                    Map.of("code", reset, "password", "staple in the rain"))
                .code())
        .isEqualTo("reset_invalid");
    assertThat(request("").json().has("email")).isFalse();
  }

  @Test
  void shouldRevealAnotherAccountOnlyToTheOwnerOfTheAddress() {
    api.updateUser(api.createUser(), "email", address.toUpperCase(Locale.ROOT));
    assertThat(verify(ann, requestCode()).code()).isEqualTo("taken");
  }

  @Test
  void shouldRevokeLinksAndLimitTheirRate() {
    List<Runnable> revocations =
        List.of(
            () -> ann.delete(PATH + "/pending"),
            () -> ann.delete("/auth/sign-ins"),
            () -> api.updateUser(ann, "email", "set." + address),
            () -> request("other." + address));
    for (Runnable revocation : revocations) {
      String code = requestCode();
      revocation.run();
      assertThat(verify(ann, code).code()).isEqualTo("wrong_code");
    }
    assertThat(request(address).status()).isEqualTo(429);
  }

  @Test
  void shouldExpireLink() {
    assertThat(
            store.verify(
                ann.userId(),
                requestCode(),
                Actor.OPERATOR,
                Instant.now().plus(Duration.ofHours(25))))
        .isEqualTo(EmailChangeStore.Verification.INVALID_CODE);
  }

  @Test
  void shouldRequirePassword() {
    assertThat(ann.put(PATH, Map.of("email", address, "password", "")).code())
        .isEqualTo("wrong_password");
    assertThat(ann.patch("/users/me", Map.of("email", address)).text("detail"))
        .contains("PUT " + PATH);
  }

  @Test
  void shouldNotLinkByPendingAddressOrChangeManagedAccount() {
    ScimClient scim = new ScimClient(api.client.base(), ApiFixture.CONFIGURED_KEY);
    String code = requestCode();
    assertThat(scim.create("/Users", "{'userName': '" + address + "'}")).isNotEqualTo(ann.id());

    scim.send("PUT", "/Users/" + ann.id(), "{'userName': '" + ann.username() + "'}");
    assertThat(
            List.of(
                verify(ann, code),
                request(address),
                ann.patch("/users/me", Map.of("username", api.newUsername()))))
        .extracting(TestResponse::code)
        .containsOnly("managed");
  }
}
