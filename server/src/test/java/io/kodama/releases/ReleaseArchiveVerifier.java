package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.kodama.releases.PlainApiClient.Response;
import io.kodama.releases.ReleaseArchive.RecordedResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * Verifies that the users of an archive can continue with their old tokens, passwords and keys. The
 * check of the recorded responses must run first, because the other checks modify data.
 */
public final class ReleaseArchiveVerifier {

  private static final int UNAUTHENTICATED = 401;

  private final PlainApiClient calls;
  private final ReleaseArchive archive;

  /** Each user's archived access token by username, signed again as if it had just been issued. */
  private final Map<String, String> accessTokens = new HashMap<>();

  public ReleaseArchiveVerifier(PlainApiClient calls, ReleaseArchive archive, Path folder)
      throws IOException, ParseException, JOSEException {
    this.calls = calls;
    this.archive = archive;
    JWKSet keys = JWKSet.parse(Files.readString(folder.resolve(ReleaseArchive.KEYS)));
    for (ArchivedUser person : archive.people()) {
      accessTokens.put(person.username(), renewed(person.accessToken(), keys));
    }
  }

  private static String renewed(String accessToken, JWKSet keys)
      throws ParseException, JOSEException {
    SignedJWT old = SignedJWT.parse(accessToken);
    Instant now = Instant.now();
    SignedJWT token =
        new SignedJWT(
            old.getHeader(),
            new JWTClaimsSet.Builder(old.getJWTClaimsSet())
                .issueTime(Date.from(now))
                .expirationTime(Date.from(now.plus(Duration.ofHours(1))))
                .build());
    token.sign(new MACSigner(keys.getKeyByKeyId(old.getHeader().getKeyID()).toOctetSequenceKey()));
    return token.serialize();
  }

  /** Verifies that every recorded response is still returned, possibly with additional fields. */
  public void verifyRecordedResponses() {
    assertThat(archive.answers()).isNotEmpty();
    List<String> violations = new ArrayList<>();
    for (RecordedResponse recorded : archive.answers()) {
      Response now = calls.get(recorded.get(), token(recorded.username()));
      String location = recorded.username() + " GET " + recorded.get();
      if (now.status() == recorded.status()) {
        compare(location, recorded.answer(), now.body(), violations);
      } else {
        violations.add(
            "%s: %d, now %d %s".formatted(location, recorded.status(), now.status(), now.body()));
      }
    }
    assertThat(violations).as("what was answered then and is not now").isEmpty();
  }

  private static void compare(
      String location, JsonNode recorded, JsonNode now, List<String> violations) {
    if (recorded.isObject() && now.isObject()) {
      recorded
          .properties()
          .forEach(
              field ->
                  compare(
                      location + " " + field.getKey(),
                      field.getValue(),
                      now.path(field.getKey()),
                      violations));
    } else if (recorded.isArray() && now.isArray() && recorded.size() == now.size()) {
      for (int i = 0; i < recorded.size(); i++) {
        compare(location + "[" + i + "]", recorded.get(i), now.get(i), violations);
      }
    } else if (!recorded.equals(now)) {
      violations.add(
          "%s: %s, now %s".formatted(location, recorded, now.isMissingNode() ? "nothing" : now));
    }
  }

  /**
   * Verifies that new messages directly follow the old ones, and that a resent old message is
   * deduplicated.
   */
  public void verifySending() {
    String username = archive.people().getFirst().username();
    for (JsonNode room : get(username, "/rooms?limit=500").get("rooms")) {
      String messages = "/rooms/" + room.get("room_id").textValue() + "/messages";
      long last = room.get("last_seq").longValue();
      JsonNode old = room.path("last_message");
      if (old.path("user_id").equals(get(username, "/users/me").get("user_id"))) {
        post(username, messages, old.get("client_id").textValue(), "sent again");
      }
      post(username, messages, UUID.randomUUID().toString(), "また来ました");
      JsonNode added = get(username, messages + "?after_seq=" + last).get("messages");
      assertThat(added).as(messages + " after " + last).hasSize(1);
      assertThat(added.get(0).get("seq").longValue()).isEqualTo(last + 1);
      assertThat(added.get(0).get("content").textValue()).isEqualTo("また来ました");
    }
  }

  public void refresh() {
    for (ArchivedUser person : archive.people()) {
      Map<String, ?> body = Map.of("refresh_token", person.refreshToken());
      Response session = calls.call("POST", "/auth/refresh", null, body);
      assertThat(session.status()).as("%s refreshes: %s", person, session).isEqualTo(200);
      assertThat(calls.get("/users/me", session.text("access_token")).text("username"))
          .isEqualTo(person.username());
    }
  }

  public void signIn() {
    for (ArchivedUser person : archive.people()) {
      Map<String, ?> body = Map.of("username", person.username(), "password", person.password());
      Response session = calls.call("POST", "/auth/login", null, body);
      assertThat(session.status()).as("%s signs in: %s", person, session).isEqualTo(200);
    }
  }

  public void callAsBackend() {
    Map<String, ?> body = Map.of("users", List.of(Map.of("username", "new-one")));

    assertThat(calls.call("POST", "/admin/users", archive.apiKey(), body).status()).isEqualTo(201);
    assertThat(calls.call("POST", "/admin/users", archive.revokedApiKey(), body).status())
        .isEqualTo(UNAUTHENTICATED);
  }

  /** Uses every other credential of the archive. Does nothing for an archive without any. */
  public void useCredentials(ExternalServices services) throws Exception {
    if (!archive.kept().isEmpty()) {
      new ReleasedCredentialsVerifier(calls, archive, services, this::token).run();
    }
  }

  private String token(String username) {
    return Objects.requireNonNull(accessTokens.get(username));
  }

  private JsonNode get(String username, String path) {
    return calls.get(path, token(username)).requireSuccess();
  }

  private void post(String username, String path, String clientId, String content) {
    Map<String, ?> body = Map.of("client_id", clientId, "content", content);
    calls.call("POST", path, token(username), body).requireSuccess();
  }
}
