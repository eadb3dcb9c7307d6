package io.kodama.releases;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.kodama.platform.outbound.StandardWebhook;
import io.kodama.releases.PlainApiClient.Response;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Date;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The current server on the data of an archive, with the credentials that the release issued. */
record UpgradedServer(
    PlainApiClient calls,
    ReleaseArchive archive,
    ExternalServices services,
    ArchiveDatabase database,
    JWKSet keys) {

  String stored(String name) {
    return Objects.requireNonNull(archive.kept().get(name), name);
  }

  /** Returns the credential of a username or a stored name. A JWT gets a new lifetime. */
  String token(String name) {
    String token =
        archive.people().stream()
            .filter(user -> user.username().equals(name))
            .map(ArchivedUser::accessToken)
            .findFirst()
            .orElseGet(() -> stored(name));
    return token.matches("eyJ.*\\..*\\..*") ? renewed(token) : token;
  }

  private String renewed(String jwt) {
    try {
      SignedJWT old = SignedJWT.parse(jwt);
      Instant now = Instant.now();
      SignedJWT token =
          new SignedJWT(
              old.getHeader(),
              new JWTClaimsSet.Builder(old.getJWTClaimsSet())
                  .issueTime(Date.from(now))
                  .expirationTime(Date.from(now.plus(Duration.ofHours(1))))
                  .build());
      token.sign(
          new MACSigner(keys.getKeyByKeyId(old.getHeader().getKeyID()).toOctetSequenceKey()));
      return token.serialize();
    } catch (ParseException | JOSEException e) {
      throw new AssertionError("cannot sign " + jwt, e);
    }
  }

  /**
   * Returns a stored link with a new lifetime. The signature format is deliberately repeated here,
   * so that a server that changes it fails the test.
   */
  String link(String name) throws SQLException {
    String[] link = stored(name).split("key=", 2);
    String text =
        link[1].split("\\.", 2)[0] + "." + Instant.now().plus(Duration.ofHours(1)).getEpochSecond();
    String key = database.value("SELECT value FROM installation WHERE key = 'files.link-key'");
    byte[] mac =
        StandardWebhook.hmac(
            Base64.getDecoder().decode(key),
            stored(name + " subject") + ".",
            text.getBytes(StandardCharsets.UTF_8));
    return link[0]
        + "key="
        + text
        + "."
        + Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(mac, 16));
  }

  Response call(String caller, String method, String path, @Nullable Map<String, ?> body) {
    return calls.call(method, path, token(caller), body);
  }

  JsonNode get(String caller, String path) {
    return call(caller, "GET", path, null).requireSuccess();
  }

  Response send(String caller, String room, String content) {
    return call(
        caller,
        "POST",
        "/rooms/" + room + "/messages",
        Map.of("client_id", UUID.randomUUID(), "content", content));
  }

  /** Signs in or registers, and returns the user. */
  JsonNode signIn(String path, Map<String, ?> body) {
    return calls.call("POST", path, null, body).requireSuccess().get("user");
  }
}
