package io.kodama.feature.linkpreviews;

import static io.kodama.feature.slack.SlackBot.imageBlock;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.core.rest.Api;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.events.TestSocketBot;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.platform.runtime.Json;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests every URL that a reader has received again after the reader's access has ended. */
class AccessEndsIT {
  private static final Pattern URL = Pattern.compile(Api.BASE + "/[^\"\\s)]+");
  private static final ValidatingApiClient SERVER =
      ApiFixture.shared()
          .serveWith(options -> options.config.put("outbound.allowed-networks", "127.0.0.1"));

  @AutoClose private static final TestSite SITE = new TestSite("127.0.0.1");
  private static final String WEB_IMAGE =
      SITE.serve("/chart", 200, Map.of("Content-Type", "image/png"), SlackBot.png()).toString();
  private static final Map<String, String> WEB_BLOCK =
      Map.of("type", "image", "alt_text", "Web", "image_url", WEB_IMAGE);

  @AutoClose
  private static final PreviewLoader LOADER =
      new PreviewLoader(new WebFetcher(ApiFixture.LOOPBACK, ApiFixture.TIMEOUT));

  private enum Content {
    FILE,
    /** An external image of a block, or the thumbnail of a link preview. */
    WEB_COPY,
    EPHEMERAL,
    VIEW
  }

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser owner = api.createUser().withClient(SERVER);
  private final ApiUser reader = api.createUser().withClient(SERVER);
  private final SlackBot bot = SlackBot.create(api, "read", "write");
  private final RoomId room = api.createChannel(api.newUsername(), owner, reader, bot.user());
  private final String path = "/rooms/" + room;
  private final String channel = SlackIds.channel(room, RoomType.CHANNEL);
  private final Map<String, Content> seen = new LinkedHashMap<>();

  @AutoClose private final TestSocketBot socket = TestSocketBot.connect(bot.user());

  @BeforeEach
  void showContentThroughEveryWritePath() throws InterruptedException {
    String shared = ok(owner.post(path + "/files?name=plan.png", SlackBot.png())).text("file_id");
    send(Map.of("file_ids", List.of(shared)));
    List<?> blocks =
        List.of(
            imageBlock(FileId.parse(shared).orElseThrow()),
            imageBlock(bot.uploadImage("chart.png")),
            WEB_BLOCK);
    call("chat.update", "ts", call("chat.postMessage", "text", "Drawing"), "blocks", blocks);
    call("chat.stopStream", "ts", call("chat.startStream"), "blocks", blocks);
    call("chat.postMessage", "blocks", List.of(imageBlock(bot.uploadImage("posted.png"))));
    call(
        "files.completeUploadExternal",
        "channel_id",
        channel,
        "blocks",
        blocks,
        "files",
        List.of(Map.of("id", SlackIds.file(bot.upload("log.txt", new byte[] {'a'})))));
    String webhook = ok(owner.post(path + "/webhooks", Map.of("name", "CI"))).text("url");
    postTo(webhook, Map.of("blocks", List.of(WEB_BLOCK)));
    send(Map.of("forward", Map.of("room_id", room.toString(), "seq", 2)));
    showLinkPreview();
    showResponses(blocks);
    readMessages(reader); // first, so that a URL that a view shares must end with the message
    readResponses(reader);
    assertThat(seen.keySet()).allMatch(url -> status(url, null) == 200);
  }

  @AfterEach
  void deleteBot() {
    api.admin().delete("/admin/bots/" + bot.user().id());
  }

  private void showLinkPreview() throws InterruptedException {
    long seq = send(Map.of("content", WEB_IMAGE));
    new LinkPreviewUpdater(
            api.stores(),
            new LinkPreviewStore(api.database),
            LOADER,
            Optional.empty(),
            _ -> {},
            InstantSource.system())
        .process(new LinkPreviewStore.Job(0, room, seq, true));
  }

  private void showResponses(List<?> blocks) {
    String user = SlackIds.user(reader.userId());
    call("chat.postEphemeral", "user", user, "blocks", blocks);
    ok(
        api.admin()
            .patch(
                "/admin/bots/" + bot.user().id(),
                Map.of("commands", List.of(Map.of("name", "draw")))));
    ok(reader.withClient(api.client).post(path + "/commands", Map.of("name", "draw")));
    JsonNode command = socket.frames("slash_commands").getLast().get("payload");
    call(
        "views.open",
        "trigger_id",
        command.get("trigger_id").asText(),
        "view",
        Map.of("type", "modal", "title", Map.of("text", "Chart"), "blocks", blocks));
    call("views.publish", "user_id", user, "view", Map.of("type", "home", "blocks", blocks));
    postTo(
        command.get("response_url").asText(),
        Map.of("response_type", "in_channel", "blocks", blocks));
  }

  private void readResponses(ApiUser user) {
    collect(api.deliveries.awaitEphemeral(room, reader.userId(), 0), Content.EPHEMERAL);
    collect(user.get("/views").json(), Content.VIEW);
    collect(user.get("/bots/" + bot.user().id() + "/home").json(), Content.VIEW);
  }

  private void readMessages(ApiUser user) {
    JsonNode page = ok(user.get(path + "/messages?preview=true")).json();
    page.findValues("image_url").forEach(url -> collect(url, Content.WEB_COPY));
    page.findParents("alt").stream()
        .filter(image -> !image.has("file_id"))
        .forEach(image -> collect(image, Content.WEB_COPY));
    collect(page, Content.FILE);
    collect(
        user.post(
                "/files/links",
                Map.of("file_ids", Set.copyOf(page.findValuesAsText("file_id")), "preview", true))
            .json(),
        Content.FILE);
    assertThat(seen.keySet().toString()).contains("/link-images/", "/block-images/", "&preview=");
  }

  private void collect(JsonNode response, Content content) {
    assertThat(response.toString()).containsPattern(URL);
    URL.matcher(response.toString())
        .results()
        .forEach(url -> seen.putIfAbsent(url.group(), content));
  }

  /** Checks that no URL of these kinds works. */
  private void assertEnded(Content... ended) {
    seen.forEach(
        (url, content) -> {
          if (List.of(ended).contains(content)) {
            assertThat(List.of(status(url, null), status(url, reader.token())))
                .as("%s %s", content, url)
                .isSubsetOf(401, 403, 404);
            assertThat(status(withoutKey(url), null)).as(url).isIn(401, 403, 404);
          }
        });
  }

  /** Returns the path that a live frame has. */
  private static String withoutKey(String url) {
    return url.contains("-images/") ? url.replaceFirst("\\?key=.*", "") : url;
  }

  private static int status(String url, @Nullable String token) {
    return SERVER.headStatus(url, ValidatingApiClient.authorization(token));
  }

  @Test
  void shouldEndWithTheDeletionOfTheMessages() {
    owner
        .get(path + "/messages")
        .json()
        .get("messages")
        .forEach(message -> ok(owner.delete(path + "/messages/" + message.get("seq"))));
    assertEnded(Content.FILE, Content.WEB_COPY);
  }

  @Test
  void shouldEndWithTheRetentionPeriod() {
    new PostgresRetentionStore(api.database)
        .expire(room, 1, ApiFixture.now().plus(Duration.ofDays(2)));
    assertEnded(Content.FILE, Content.WEB_COPY);
  }

  @Test
  void shouldEndWithTheRoom() {
    ok(owner.delete(path));
    assertEnded(Content.FILE, Content.WEB_COPY, Content.EPHEMERAL);
  }

  @Test
  void shouldEndWithABanOnlyForThatReader() {
    ok(owner.put(path + "/bans/" + reader.id(), Map.of()));
    assertEnded(Content.FILE, Content.WEB_COPY, Content.EPHEMERAL);

    seen.clear();
    readMessages(owner);
    assertThat(seen.keySet()).allMatch(url -> status(url, null) == 200);
    assertThat(seen.keySet()).allMatch(url -> status(withoutKey(url), owner.token()) == 200);
  }

  @Test
  void shouldGiveEachReaderOfACachedPageOwnKeys() {
    for (ApiUser user : List.of(owner, reader, owner)) {
      List<String> keys =
          URL.matcher(user.get(path + "/messages?preview=true").body())
              .results()
              .map(MatchResult::group)
              .filter(url -> url.contains("-images/"))
              .toList();
      assertThat(keys).isNotEmpty().allMatch(url -> url.contains("." + user.id() + "_"));
    }
  }

  @Test
  void shouldServeThePathsOfALiveFrameWhileAllReadersHaveAccess() {
    seen.values().removeIf(content -> content == Content.VIEW);
    assertThat(seen.keySet()).allMatch(url -> status(withoutKey(url), null) == 200);
  }

  @Test
  void shouldServeTheImagesOfAViewOnlyToItsUser() {
    seen.values().removeIf(content -> content != Content.VIEW);

    assertThat(seen.keySet()).isNotEmpty().allMatch(url -> status(withoutKey(url), null) == 404);
    assertThat(seen.keySet()).allMatch(url -> status(withoutKey(url), owner.token()) == 404);
    assertThat(seen.keySet()).allMatch(url -> status(withoutKey(url), reader.token()) == 200);
  }

  @Test
  void shouldEndWithTheReadersToken() {
    String token =
        ok(api.admin().post("/admin/tokens", Map.of("user_ids", List.of(reader.id()))))
            .json()
            .at("/tokens/0/access_token")
            .asText();
    var session = new ApiUser(SERVER, reader.userId(), reader.username(), token);
    seen.clear();
    readMessages(session);
    readResponses(session);

    String credentials = "/admin/users/" + reader.id() + "/credentials";
    String id = api.admin().get(credentials).json().findPath("credential_id").asText();
    ok(api.admin().delete(credentials + "/" + id));
    await().until(() -> session.get("/users/me").status() == 401);

    assertThat(seen.values()).contains(Content.values());
    assertThat(seen.keySet()).allMatch(url -> status(url, null) != 200);
    assertThat(seen.keySet()).allMatch(url -> status(withoutKey(url), null) != 200);
  }

  @Test
  void shouldEndWithASignOut() {
    ApiUser member = api.registerUser().withClient(SERVER);
    ok(owner.put(path + "/members/" + member.id(), Map.of("role", "member")));
    seen.clear();
    readMessages(member);

    ok(
        member.delete(
            "/auth/sign-ins/"
                + member.get("/auth/sign-ins").json().findPath("sign_in_id").asText()));
    await().until(() -> member.get("/users/me").status() == 401);

    assertThat(seen.keySet()).allMatch(url -> status(url, null) != 200);
    assertThat(seen.keySet()).allMatch(url -> status(withoutKey(url), null) != 200);
  }

  @Test
  void shouldEndWithTheDeactivationOfTheAuthor() {
    seen.clear();
    readMessages(owner);
    api.updateUser(owner, "deactivated", true);

    assertThat(status(withoutKey(linkImage()), null)).isEqualTo(404);
  }

  @Test
  void shouldExpireAKeyAtTheEndOfTheNextHour() {
    String url = linkImage();
    String key = url.substring(url.indexOf('=') + 1);
    Function<Instant, Optional<ReaderLinks.Key>> verifyAt =
        time ->
            new ReaderLinks(api.database, InstantSource.fixed(time)).verify(withoutKey(url), key);
    Instant end =
        verifyAt.apply(ApiFixture.now()).orElseThrow().notBefore().plus(Duration.ofHours(2));

    assertThat(verifyAt.apply(end.minusMillis(1))).isPresent();
    assertThat(verifyAt.apply(end)).isEmpty();
  }

  /** A request with an expired key counts as one without a key. */
  @Test
  void shouldExpireThePathsOfALiveFrameAfterAnHour() {
    var later =
        new ImageAccess(
            api.stores(), InstantSource.offset(InstantSource.system(), Duration.ofHours(1)));
    var member = new ImageReaders.Reader(reader.userId(), null);
    long seq =
        new LinkPreviewStore(api.database).findImage(tokenOf(linkImage())).orElseThrow().seq();
    assertThat(later.allowsLinkImage(room, seq, null)).isFalse();
    assertThat(later.allowsLinkImage(room, seq, member)).isTrue();

    String token =
        tokenOf(reader.get(path + "/messages/2").json().at("/blocks/2/element/url").asText());
    ImageSource source =
        ImageSource.decode(new BlockImages(api.database).tokens().verify(token).orElseThrow());
    assertThat(source.target()).isEqualTo(WEB_IMAGE);
    assertThat(later.allowsBlockImage(source, token, null)).isFalse();
    assertThat(later.allowsBlockImage(source, token, member)).isTrue();
  }

  private String linkImage() {
    return seen.keySet().stream()
        .filter(url -> url.contains("/link-images/"))
        .findFirst()
        .orElseThrow();
  }

  private static String tokenOf(String url) {
    return withoutKey(url).replaceFirst(".*/", "");
  }

  @Test
  void shouldNotAcceptTheKeyOfAnotherImageOrUser() {
    ok(owner.delete(path + "/members/" + reader.id()));
    List<String> images =
        seen.keySet().stream()
            .filter(url -> url.contains("-images/"))
            .filter(url -> url.contains("?key="))
            .toList();
    seen.clear();
    readMessages(owner);
    String other = linkImage();

    assertThat(images)
        .allMatch(
            url ->
                status(url.replace("." + reader.id() + "_", "." + owner.id() + "_"), null) == 404);
    assertThat(images)
        .filteredOn(url -> url.contains("/block-images/"))
        .allMatch(
            url -> status(withoutKey(url) + other.substring(other.indexOf('?')), null) == 404);
  }

  @Test
  void shouldEndWithTheMembership() {
    ok(owner.delete(path + "/members/" + reader.id()));
    assertEnded(Content.FILE, Content.WEB_COPY, Content.EPHEMERAL);

    api.updateUser(reader, "guest", true);
    assertEnded(Content.VIEW);
  }

  @Test
  void shouldEndWithADeactivation() {
    api.updateUser(reader, "deactivated", true);
    assertEnded(Content.FILE, Content.WEB_COPY, Content.EPHEMERAL, Content.VIEW);
  }

  @Test
  void shouldEndWithAnErasure() {
    ok(api.admin().delete("/admin/users/" + reader.id()));
    assertEnded(Content.FILE, Content.WEB_COPY, Content.EPHEMERAL, Content.VIEW);
  }

  @Test
  void shouldEndAPreviewWhenTheChannelBecomesPrivate() {
    seen.clear();
    readMessages(api.createUser().withClient(SERVER));
    ok(owner.patch(path, Map.of("make_private", true)));

    assertThat(seen.keySet()).allMatch(url -> status(url, null) == 404);
    assertThat(seen.keySet()).allMatch(url -> status(withoutKey(url), null) == 404);
  }

  @Test
  void shouldEndAnExportLinkWithItsAdministrator() {
    ApiUser admin = api.registerUser().withClient(SERVER);
    api.updateUser(admin, "admin", true);
    String url = ok(admin.post("/admin/exports")).text("url");
    assertThat(status(url, null)).isEqualTo(200);

    api.updateUser(admin, "admin", false);
    assertThat(status(url, admin.token())).isEqualTo(404);
  }

  /** Calls a Slack method in the room, and returns the {@code ts}. */
  private String call(String method, Object... arguments) {
    return bot.ok(method + "?channel=" + channel, arguments).path("ts").asText();
  }

  private long send(Map<String, ?> fields) {
    Map<String, Object> body = new HashMap<>(fields);
    body.put("client_id", UUID.randomUUID());
    ok(owner.post(path + "/messages", body));
    return api.rooms.find(room).orElseThrow().lastSeq();
  }

  private static void postTo(String url, Map<String, ?> message) {
    var request =
        HttpRequest.newBuilder(SERVER.base().resolve(URI.create(url).getPath()))
            .POST(HttpRequest.BodyPublishers.ofString(Json.JSON.valueToTree(message).toString()));
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      assertThat(
              http.sendAsync(request.build(), HttpResponse.BodyHandlers.discarding())
                  .join()
                  .statusCode())
          .isEqualTo(200);
    }
  }

  private static TestResponse ok(TestResponse response) {
    assertThat(response.status()).as(response.body()).isBetween(200, 204);
    return response;
  }
}
