package io.kodama.feature.linkpreviews;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.api.CoreStores;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.rest.Api;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.jobs.TestJobs;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests the link preview job and routes against sites on loopback addresses. */
@Tag("system")
class LinkPreviewsIT {
  private static final Duration NEVER = Duration.ofHours(1);

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser owner = api.createUser();
  private final RoomId room = api.createGroup(owner, ann);
  private final LinkPreviewStore store = new LinkPreviewStore(api.database);
  private final List<RoomSignal> signals = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> slowSiteResponds = new CompletableFuture<>();
  @AutoClose private final TestSite site = new TestSite("127.0.0.1");
  private final URI publicUrl = page("chat");
  private final LinkPreviewUpdater updater = newUpdater();

  @BeforeEach
  void turnOn() {
    execute("DELETE FROM link_preview_jobs");
    setEnabled(true);
  }

  @AfterEach
  void stop() {
    slowSiteResponds.complete(true);
    updater.loader().close();
  }

  @Test
  void shouldPreviewFirstThreeLinksInOrderAndOmitFailures() throws Exception {
    URI moved = site.redirect("/moved", page("b").toString());
    URI second = page("a");
    String message =
        send(moved, site.serve("/gone", 404, Map.of(), new byte[1]), second, page("fourth"));

    runJobs();

    assertThat(links(message, "title")).containsExactly("b", "a");
    assertThat(links(message, "url")).containsExactly(moved.toString(), second.toString());
    assertThat(site.requests).doesNotContain("/fourth");
    assertThat(read(message).has("edited_at")).isFalse();
    assertThat(signals)
        .containsExactly(new RoomSignal.MessagesChanged(room, read(message).get("rev").asLong()));
  }

  @Test
  void shouldOmitAPreviewWithABlockedWord() throws Exception {
    String message = send(site.redirect("/moved", page("plonk").toString()), page("fine"));
    api.admin().patch("/admin/settings", Map.of("blocked_words", List.of("plonk")));
    updater.stores().sendingRules().refresh();
    api.admin().patch("/admin/settings", Map.of("blocked_words", List.of()));

    runJobs();

    assertThat(links(message, "title")).containsExactly("fine");
  }

  @Test
  void shouldFetchOnlyNewLinksAfterEdit() throws Exception {
    URI kept = page("kept");
    String message = send(page("old"), kept);
    runJobs();

    edit(message, kept + " " + page("new"));
    runJobs();

    assertThat(links(message, "title")).containsExactly("kept", "new");
    assertThat(site.requests).containsExactly("/old", "/kept", "/new");
  }

  @Test
  void shouldDiscardPreviewOfTextThatWasEditedDuringDownload() throws Exception {
    String edited = page("new").toString();
    String message = send(page("old", () -> edit(path(room, "1"), edited)));

    updater.process(store.claim(updater.limits().lease()).orElseThrow());
    assertThat(links(message, "title")).isEmpty();
    runJobs();
    assertThat(links(message, "title")).containsExactly("new");
  }

  @Test
  void shouldLetOnlyTheAuthorRemovePreviewsPermanently() throws Exception {
    String message = send(page("a"));
    runJobs();
    String queued = send(page("queued"));

    assertThat(owner.delete(message + "/links").status()).isEqualTo(403);
    assertThat(ann.delete(message + "/links").status()).isEqualTo(204);
    assertThat(ann.delete(queued + "/links").status()).isEqualTo(204);
    edit(message, page("b").toString());
    runJobs();

    assertThat(read(message).has("links")).isFalse();
    assertThat(site.requests).containsExactly("/a");
  }

  @Test
  void shouldOnlyRemoveOutdatedPreviewsWhileOff() throws Exception {
    String message = send(page("a"));
    runJobs();
    setEnabled(false);

    send(page("b"));
    assertThat(store.claim(updater.limits().lease())).isEmpty();
    edit(message, page("c").toString());
    runJobs();

    assertThat(read(message).has("links")).isFalse();
    assertThat(site.requests).containsExactly("/a");
  }

  @Test
  void shouldSkipLinksToThisServer() throws Exception {
    send(publicUrl.resolve("/chat/r/1/2"), page("wiki"));
    runJobs();
    assertThat(site.requests).containsExactly("/wiki");
  }

  @Test
  void shouldDecodeJapanesePages() throws Exception {
    String title = "<title>木霊のお知らせ</title>";
    String message =
        send(
            site.serve(
                "/sjis",
                200,
                Map.of("Content-Type", "text/html; charset=Shift_JIS"),
                title.getBytes(Charset.forName("Shift_JIS"))),
            site.serve(
                "/euc",
                200,
                Map.of("Content-Type", "text/html"),
                ("<meta charset=euc-jp>" + title).getBytes(Charset.forName("EUC-JP"))));
    runJobs();
    assertThat(links(message, "title")).containsExactly("木霊のお知らせ", "木霊のお知らせ");
  }

  @Test
  @EnabledOnOs(OS.LINUX) // other systems have only one loopback address
  void shouldApplyEgressPolicyToRedirectsAndImages() throws Exception {
    try (TestSite internal = new TestSite("127.0.0.2")) {
      URI blocked = internal.page("/", "<title>internal</title>");
      URI redirect = site.redirect("/out", blocked.toString());
      String message = send(redirect, pageWithImage("a", blocked), pageWithImage("b", redirect));

      runJobs();

      assertThat(links(message, "title")).containsExactly("a", "b");
      assertThat(internal.requests).isEmpty();
    }
  }

  @Test
  void shouldKeepTitleOfOversizedPageAndOfPageWithUnusableImage() throws Exception {
    String message =
        send(
            site.page(
                "/a",
                "<title>a</title>" + " ".repeat(1 << 20) + "<meta name=og:title content=late>"),
            pageWithImage("b", site.serve("/huge", 200, Map.of(), Arrays.copyOf(png(), 6 << 20))),
            pageWithImage("c", site.page("/svg", "<svg/>")));

    runJobs();

    assertThat(links(message, "title")).containsExactly("a", "b", "c");
    assertThat(links(message, "image_url")).isEmpty();
  }

  @Test
  void shouldPreviewUrlOfImage() throws Exception {
    Map<String, String> type = Map.of("Content-Type", "image/png");
    URI photo = site.serve("/photo", 200, type, png());
    String message = send(photo, site.serve("/corrupt.png", 200, type, new byte[9]));
    runJobs();

    assertThat(links(message, "url")).containsExactly(photo.toString());
    assertThat(links(message, "image_url")).map(this::imageStatus).containsExactly(200);
  }

  @Test
  void shouldPreviewOEmbedTwitterTagsAndUntypedImages() throws Exception {
    URI image = site.serve("/a.PNG", 200, Map.of("Content-Type", "binary/octet-stream"), png());
    site.page(
        "/oembed",
        "{'title':'Video','author_name':'Ann','thumbnail_url':'/a.PNG','html':'<iframe>'}"
            .replace('\'', '"'));
    site.page("/broken", "{");
    String link = "<title>Site</title><link rel=alternate type='application/json+oembed' href=";
    String message =
        send(
            site.page("/video", link + "/oembed>"),
            site.page("/card", link + "/broken><meta name=twitter:title content=Card>"),
            image);

    runJobs();

    assertThat(links(message, "title")).containsExactly("Video", "Card");
    assertThat(links(message, "description")).containsExactly("Ann");
    assertThat(links(message, "image_url")).map(this::imageStatus).containsExactly(200, 200);
    assertThat(read(message).toString()).doesNotContain("iframe");
  }

  @Test
  void shouldNotPreviewTheImageOfABlock() throws Exception {
    SlackBot bot = SlackBot.create(api, "write");
    String channel = SlackIds.channel(api.createGroup(ann, bot.user()), RoomType.GROUP);
    Object image = Map.of("type", "image", "alt_text", "Chart", "image_url", page("chart"));
    bot.ok(
        "chat.postMessage",
        "channel",
        channel,
        "blocks",
        List.of(image, Map.of("type", "markdown", "text", page("article"))));

    runJobs();

    assertThat(site.requests).containsExactly("/article");
  }

  @Test
  void shouldServeImageUntilItsPreviewOrMessageIsGone() throws Exception {
    URI page = pageWithImage("a", site.serve("/image", 200, Map.of(), png()));
    List<String> messages = List.of(send(page), send(page), send(page), send(page), send(page));
    runJobs();
    List<String> images =
        messages.stream().map(message -> links(message, "image_url").getFirst()).toList();
    assertThat(images).map(this::imageStatus).containsOnly(200);

    execute("UPDATE rooms SET expired_seq = 1 WHERE room_id = " + room); // as retention does
    ann.delete(messages.get(1));
    ann.delete(messages.get(2) + "/links");
    edit(messages.get(3), "no link");
    runJobs();

    assertThat(images).map(this::imageStatus).containsExactly(404, 404, 404, 404, 200);
    assertThat(read(messages.get(1)).has("links")).isFalse();
    owner.delete("/rooms/" + room);
    assertThat(imageStatus(images.getLast())).isEqualTo(404);
  }

  @Test
  void shouldNotLetSlowSiteDelayMessagesOrOtherRooms() throws Exception {
    URI slow = page("slow", slowSiteResponds::join);
    for (int i = 0; i < 20; i++) {
      send(slow);
    }
    String other = send(api.createGroup(owner, ann), page("fast").toString());

    try (var _ = start()) {

      await().until(() -> links(other, "title").contains("fast"));
      assertThat(read(send(room, "hello")).get("seq").asLong()).isEqualTo(21);
    }
  }

  @Test
  void shouldLeaveSlotsToOtherSenders() {
    String link = page("busy").toString();
    for (RoomId target : List.of(room, api.createGroup(owner, ann), api.createGroup(owner, ann))) {
      for (int i = 0; i < LinkPreviewStore.SLOTS / 2; i++) {
        send(target, link);
      }
    }
    RoomId other = api.createGroup(owner, ann);
    owner.post("/rooms/" + other + "/messages", ApiFixture.newMessage(page("fast").toString()));

    var claimed =
        Stream.generate(() -> store.claim(updater.limits().lease()))
            .limit(LinkPreviewStore.SLOTS)
            .flatMap(Optional::stream);

    assertThat(claimed).extracting(LinkPreviewStore.Job::room).contains(other);
  }

  @Test
  void shouldRepeatInterruptedJobWhenItsLeaseEnds() throws Exception {
    String message = send(page("slow", slowSiteResponds::join));
    try (var _ = start()) {
      await().until(() -> site.requests.contains("/slow"));
    }
    slowSiteResponds.complete(true);
    assertThat(store.claim(updater.limits().lease())).isEmpty();

    execute("UPDATE link_preview_jobs SET due_at = due_at - interval '2 minutes'");
    runJobs();

    assertThat(links(message, "title")).containsExactly("slow");
  }

  @Test
  void shouldPreviewMessageSentRightAfterTurningOn() throws Exception {
    setEnabled(false);
    try (var _ = start()) {
      send(page("before"));
      setEnabled(true);
      String message = send(page("after"));

      await().until(() -> links(message, "title").contains("after"));
      assertThat(site.requests).containsExactly("/after");
    }
  }

  private LinkPreviewUpdater newUpdater() {
    return new LinkPreviewUpdater(
        CoreStores.on(api.database, () -> 1),
        store,
        new PreviewLoader(new WebFetcher(ApiFixture.LOOPBACK, NEVER)),
        Optional.of(publicUrl),
        signals::add,
        InstantSource.system());
  }

  /** Closing the result interrupts the downloads. */
  private AutoCloseable start() {
    JobRunner jobs = TestJobs.running(InstantSource.system());
    LinkPreviewUpdater queue = newUpdater();
    ScheduledJob job = jobs.process(LinkPreviewsFeature.JOB, api.database, queue);
    return () -> {
      job.close();
      TestJobs.interrupt(job);
      queue.loader().close();
      jobs.close();
    };
  }

  private void runJobs() throws InterruptedException {
    for (var job = store.claim(updater.limits().lease());
        job.isPresent();
        job = store.claim(updater.limits().lease())) {
      updater.process(job.get());
    }
  }

  private void setEnabled(boolean enabled) {
    assertThat(api.admin().patch("/admin/settings", Map.of("link_previews", enabled)).status())
        .isEqualTo(200);
  }

  private URI page(String title) {
    return page(title, () -> {});
  }

  private URI page(String title, Runnable beforeResponse) {
    return site.handle(
        "/" + title,
        exchange -> {
          beforeResponse.run();
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write(("<title>" + title + "</title>").getBytes(UTF_8));
        });
  }

  private URI pageWithImage(String title, URI image) {
    return site.page(
        "/" + title,
        "<title>%s</title><meta property=og:image content='%s'>".formatted(title, image));
  }

  private static byte[] png() throws IOException {
    var bytes = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(40, 30, BufferedImage.TYPE_INT_RGB), "png", bytes);
    return bytes.toByteArray();
  }

  private String send(URI... links) {
    return send(room, Arrays.stream(links).map(URI::toString).collect(Collectors.joining(" ")));
  }

  /** Returns the API path of the message. */
  private String send(RoomId target, String content) {
    assertThat(ann.post("/rooms/" + target + "/messages", ApiFixture.newMessage(content)).status())
        .isEqualTo(202);
    return path(target, ann.get("/rooms/" + target).text("last_seq"));
  }

  private static String path(RoomId target, String seq) {
    return "/rooms/" + target + "/messages/" + seq;
  }

  private void edit(String message, String content) {
    assertThat(ann.patch(message, Map.of("content", content)).status()).isEqualTo(200);
  }

  private JsonNode read(String message) {
    var response = owner.get(message);
    assertThat(response.status()).isEqualTo(200);
    return response.json();
  }

  private List<String> links(String message, String field) {
    return read(message).path("links").findValuesAsText(field);
  }

  private int imageStatus(String url) {
    return api.client.call(null, "GET", url.substring(Api.BASE.length())).status();
  }

  private void execute(String sql) {
    api.database.transact(
        "prepare the test",
        connection -> {
          try (Statement statement = connection.createStatement()) {
            return statement.execute(sql);
          }
        });
  }
}
