package io.kodama.feature.ldap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.Server;
import io.kodama.app.TestServers;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.model.UserId;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** A Kodama server with LDAP settings and the local administrator {@code root}. */
final class LdapServerFixture implements AutoCloseable {
  static final String LOCAL_PASSWORD = "a local password";

  final Server server;
  final ValidatingApiClient client;
  final ApiUser root;
  private int requests;

  LdapServerFixture(Path folder, Map<String, String> settings) throws Exception {
    // LDAP is turned on while the server runs, with a pasted CA certificate.
    Map<String, String> file = new HashMap<>();
    Map<String, String> stored = new HashMap<>();
    settings.forEach((key, value) -> (key.startsWith("ldap.") ? stored : file).put(key, value));
    stored.put("ldap.ca-certificate", Files.readString(Path.of(stored.remove("ldap.ca-file"))));
    server = Server.start(TestServers.config(TestServers.initDataDirectory(folder), file));
    client = new ValidatingApiClient(URI.create(server.url()));
    root =
        user(
            client.call(
                null,
                "POST",
                "/auth/register",
                Map.of("username", "root", "password", LOCAL_PASSWORD)));
    TestResponse saved = root.patch("/admin/config", Map.of("values", stored));
    assertThat(saved.status()).as(saved.body()).isEqualTo(200);
  }

  /**
   * Each attempt comes from another network of one site, so that only the account's rate limit
   * applies.
   */
  TestResponse login(String name, String password) {
    return client.exchange(
        "POST",
        "/api/v1/auth/login",
        Map.of("username", name, "password", password),
        Map.of("X-Forwarded-For", "2001:db8:0:%x::1".formatted(++requests)));
  }

  ApiUser signIn(String name) {
    return user(login(name, TestDirectory.PASSWORD));
  }

  ApiUser user(TestResponse session) {
    assertThat(session.status()).as(session.body()).isIn(200, 201);
    JsonNode user = session.json().get("user");
    return new ApiUser(
        client,
        UserId.parse(user.get("user_id").asText()).orElseThrow(),
        user.get("username").asText(),
        session.text("access_token"));
  }

  /** Runs a sync and returns its report. */
  SyncReport sync() {
    return sync(Map.of(), "last_sync");
  }

  SyncReport sync(Map<String, Boolean> options, String reportField) {
    assertThat(root.post("/admin/ldap/sync", options).status()).isEqualTo(202);
    return SyncReport.fromJson(
        await()
            .pollInterval(Duration.ofMillis(100))
            .until(
                () -> root.get("/admin/ldap").json(), status -> !status.get("running").asBoolean())
            .get(reportField)
            .toString());
  }

  /** Returns the number of members of each group, by name. */
  Map<String, Integer> groupSizes() {
    return root.get("/groups")
        .json()
        .get("groups")
        .valueStream()
        .collect(
            Collectors.toMap(
                group -> group.get("name").asText(), group -> group.get("members_count").asInt()));
  }

  @Override
  public void close() {
    server.close();
  }
}
