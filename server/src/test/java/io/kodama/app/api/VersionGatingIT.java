package io.kodama.app.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.rest.Api;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.GatedRoutes;
import io.kodama.model.RoomId;
import io.kodama.platform.version.ClusterVersions;
import io.kodama.platform.version.GatedFeature;
import io.kodama.platform.version.Release;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Calls each gated feature beside the release before its own, and again after the upgrade. */
class VersionGatingIT {
  private static final String ERROR = "until all servers are upgraded";

  /** New writing routes whose effects the previous release handles correctly. */
  private static final Set<String> SAFE_NEW_ROUTES = Set.of("POST /admin/sign-in/preview");

  private final ApiFixture api = ApiFixture.shared();
  private final ClusterVersions versions = api.database.versions();
  private final ApiUser admin = api.admin();
  private final ApiUser ann = api.createUser();
  private final ApiUser bot = api.createBot("read", "write");
  private final RoomId room = api.createGroup(admin, ann, bot);

  @AfterEach
  void finishUpgrade() {
    versions.setOldest(Release.CURRENT);
    admin.patch("/admin/settings", Map.of("blocked_words", List.of(), "offline_storage", true));
    admin.delete("/rooms/" + room);
  }

  private TestResponse send(ApiUser sender, String field, Object value) {
    return sender.post(
        "/rooms/" + room + "/messages",
        Map.of("client_id", UUID.randomUUID(), "content", "?", field, value));
  }

  /** Returns the entry points other than {@link GatedRoutes}. */
  private List<Supplier<TestResponse>> calls(GatedFeature feature) {
    List<String> rooms = List.of(room.toString());
    return switch (feature) {
      case REPLIES -> List.of(() -> send(ann, "thread_seq", 1), () -> send(ann, "quote_seq", 1));
      case ATTACHMENTS ->
          List.of(() -> send(bot, "buttons", List.of(Map.of("id", "a", "label", "A"))));
      case POLLS ->
          List.of(
              () -> send(ann, "poll", Map.of("options", List.of("a", "b"))),
              () -> send(ann, "confirm", true));
      case FORWARDS ->
          List.of(() -> send(ann, "forward", Map.of("room_id", room.toString(), "seq", 1)));
      case SLACK_BOTS ->
          List.of(
              () ->
                  admin.post(
                      "/admin/bots",
                      Map.of(
                          "username",
                          api.newUsername(),
                          "display_name",
                          "Bot",
                          "protocol",
                          "slack")),
              () -> admin.patch("/admin/bots/" + bot.id(), Map.of("protocol", "slack")));
      case SLACK_APPS ->
          List.of(
              () ->
                  admin.patch(
                      "/admin/bots/" + bot.id(), Map.of("features", Map.of("home_tab", true))),
              () ->
                  admin.patch(
                      "/admin/bots/" + bot.id(), Map.of("extra_rights", List.of("post_public"))));
      case GUESTS ->
          List.of(
              () -> admin.patch("/admin/users/" + ann.id(), Map.of("guest", true)),
              () ->
                  admin.post(
                      "/admin/users",
                      Map.of(
                          "users", List.of(Map.of("username", api.newUsername(), "guest", true)))),
              () -> admin.post("/invites", Map.of("guest", true, "room_ids", rooms)),
              () ->
                  admin.post(
                      "/invites/emails",
                      Map.of(
                          "guest",
                          true,
                          "room_ids",
                          rooms,
                          "emails",
                          List.of(api.newUsername() + "@example.org"))));
      case MODERATION ->
          List.of(
              () -> admin.patch("/rooms/" + room, Map.of("slow_mode_s", 5)),
              () -> admin.patch("/admin/settings", Map.of("blocked_words", List.of("gatedword"))));
      case ANNOUNCEMENT_ROOMS ->
          List.of(() -> admin.patch("/rooms/" + room, Map.of("posts_from", "admins")));
      case PRIVATE_CHANNELS ->
          List.of(() -> admin.patch("/rooms/" + room, Map.of("make_private", true)));
      case API_KEY_EXPIRY ->
          List.of(
              () ->
                  admin.post(
                      "/admin/api-keys",
                      Map.of("name", api.newUsername(), "expires_in", 31_536_000)));
      case USERNAME_CHANGES ->
          List.of(
              () -> admin.patch("/admin/users/" + ann.id(), Map.of("username", api.newUsername())));
      case LANGUAGES -> List.of(() -> ann.put("/users/me/locale", Map.of("language", "de")));
      case NOTES_TO_SELF ->
          List.of(
              () ->
                  ann.post(
                      "/rooms",
                      Map.of(
                          "room_type", "direct", "member_ids", List.of(ann.id()), "unique", true)));
      case RUNTIME_SETTINGS ->
          List.of(
              () ->
                  admin.patch(
                      "/admin/config", Map.of("values", Map.of("mail.missed-delay", "20m"))));
      case SSO_EMAIL_LINKS -> {
        var provider =
            Map.of(
                "openid.gated.issuer",
                "http://127.0.0.1",
                "openid.gated.client-id",
                "kodama",
                "openid.gated.link-by",
                "email");
        yield List.of(() -> admin.patch("/admin/config", Map.of("values", provider)));
      }
      case MANAGED_ROOMS ->
          List.of(
              () ->
                  admin.post(
                      "/admin/users",
                      Map.of(
                          "users",
                          List.of(Map.of("username", api.newUsername(), "managed", true)))),
              () ->
                  admin.post(
                      "/admin/rooms",
                      Map.of(
                          "rooms",
                          List.of(
                              Map.of(
                                  "room_type",
                                  "group",
                                  "managed",
                                  true,
                                  "member_ids",
                                  List.of(ann.id()))))));
      case MESSAGE_DATA ->
          List.of(
              () -> send(ann, "data", Map.of("price", 1)),
              () ->
                  ann.post(
                      "/scheduled",
                      Map.of(
                          "room_id",
                          room.toString(),
                          "client_id",
                          UUID.randomUUID(),
                          "content",
                          "?",
                          "data",
                          Map.of("price", 1),
                          "send_at",
                          ApiFixture.now().plusSeconds(86_400).toString())));
      case OFFLINE_STORAGE ->
          List.of(() -> admin.patch("/admin/settings", Map.of("offline_storage", false)));
      default -> {
        assertThat(GatedRoutes.FEATURES).containsValue(feature);
        yield List.of();
      }
    };
  }

  private void runReleaseBefore(GatedFeature feature) {
    versions.setOldest(
        Stream.of(Release.values())
            .filter(one -> one.compareTo(feature.since()) < 0)
            .toList()
            .getLast());
  }

  @ParameterizedTest
  @EnumSource
  void shouldTurnOnWithItsRelease(GatedFeature feature) {
    runReleaseBefore(feature);
    ApiFixture.sendMessages(ann, room, 1);
    for (Supplier<TestResponse> call : calls(feature)) {
      TestResponse rejected = call.get();
      assertThat(rejected.body()).contains(ERROR);
      assertThat(rejected.status()).isEqualTo(403);
    }

    versions.setOldest(feature.since());
    for (Supplier<TestResponse> call : calls(feature)) {
      TestResponse accepted = call.get();
      assertThat(accepted.status()).as(accepted.body()).isBetween(200, 204);
    }
  }

  @Test
  void shouldRejectEveryGatedRoute() throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      for (var route : GatedRoutes.FEATURES.entrySet()) {
        runReleaseBefore(route.getValue());
        String[] parts = route.getKey().replaceAll(":\\w+", "1").split(" ", 2);
        String token = route.getValue() == GatedFeature.STREAMS ? bot.token() : admin.token();
        String body =
            parts[1].startsWith("/slack/")
                ? http.send(
                        HttpRequest.newBuilder(api.client.base().resolve(parts[1]))
                            .method(parts[0], HttpRequest.BodyPublishers.noBody())
                            .build(),
                        HttpResponse.BodyHandlers.ofString())
                    .body()
                : api.client.call(token, parts[0], parts[1]).body();
        assertThat(body).as(route.getKey()).contains(ERROR);
      }
    }
  }

  @Test
  void shouldGateOrExemptEveryNewWritingRoute() throws IOException {
    Set<String> released = new HashSet<>();
    try (Stream<Path> files = Files.walk(Path.of("src/test/resources/releases"), 2)) {
      for (Path file : files.filter(one -> one.endsWith("routes.txt")).toList()) {
        Files.readAllLines(file)
            .forEach(
                line -> released.add(line.replace(Api.BASE, "").replaceAll("\\{(\\w+)}", ":$1")));
      }
    }

    assertThat(
            api.endpoints().stream()
                .map(Endpoint::name)
                .filter(
                    name ->
                        name.matches("(POST|PUT|PATCH|DELETE) .*")
                            && !released.contains(name)
                            && !SAFE_NEW_ROUTES.contains(name)))
        .as("See docs/contribute/recipes.md#gate-a-feature")
        .isSubsetOf(GatedRoutes.FEATURES.keySet());
  }
}
