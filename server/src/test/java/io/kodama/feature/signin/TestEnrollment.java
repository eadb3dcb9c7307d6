package io.kodama.feature.signin;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.feature.signin.passkey.FakeAuthenticator;
import io.kodama.feature.signin.twofactor.AuthenticatorApp;
import java.util.Map;
import java.util.function.Function;

/** Completes the enrollment that the sign-in policy requires. */
public final class TestEnrollment {
  private TestEnrollment() {}

  public static TestResponse login(ValidatingApiClient server, String username) {
    return server.call(
        null, "POST", "/auth/login", Map.of("username", username, "password", ApiFixture.PASSWORD));
  }

  public static TestResponse withApp(ValidatingApiClient server, TestResponse challenge) {
    return enroll(
        server,
        challenge,
        "two-factor",
        "code",
        setup -> new AuthenticatorApp(setup.text("secret")).code(ApiFixture.now(), 1));
  }

  public static TestResponse withPasskey(
      ValidatingApiClient server, TestResponse challenge, FakeAuthenticator key) {
    return enroll(
        server,
        challenge,
        "passkey",
        "credential",
        setup -> key.createCredential(setup.text("options"), server.base().toString()));
  }

  private static TestResponse enroll(
      ValidatingApiClient server,
      TestResponse challenge,
      String factor,
      String field,
      Function<TestResponse, String> answer) {
    String path = "/auth/enrollment/" + factor;
    String enrollment = challenge.text("ticket");
    TestResponse setup = server.call(null, "POST", path + "/new", Map.of("enrollment", enrollment));
    return setup.status() != 200
        ? setup
        : server.call(
            null,
            "POST",
            path,
            Map.of(
                "enrollment",
                enrollment,
                "ticket",
                setup.text("ticket"),
                field,
                answer.apply(setup)));
  }
}
