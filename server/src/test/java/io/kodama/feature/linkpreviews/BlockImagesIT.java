package io.kodama.feature.linkpreviews;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.Fuzz;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.rest.Api;
import io.kodama.feature.attachments.FileStore;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.FileId;
import io.kodama.model.UserId;
import io.kodama.platform.image.PngEncoder;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class BlockImagesIT {
  private static final int TRANSLUCENT = 0x80FF0000;

  @AutoClose
  private static final PreviewLoader LOADER =
      new PreviewLoader(new WebFetcher(ApiFixture.LOOPBACK, Duration.ofHours(1)));

  private final ApiFixture api = ApiFixture.shared();
  private final BlockImages images = new BlockImages(api.database);
  private final BlockImageCache cache = new BlockImageCache(LOADER, 2);
  @AutoClose private final TestSite site = new TestSite("127.0.0.1");

  private static byte[] png() {
    var image = new BufferedImage(900, 30, BufferedImage.TYPE_INT_ARGB);
    image.setRGB(1, 1, TRANSLUCENT);
    return PngEncoder.encode(image);
  }

  private int status(String path) {
    return api.client.call(null, "GET", path.substring(Api.BASE.length())).status();
  }

  @Test
  void shouldReencodeOnceAndKeepTransparency() throws Exception {
    URI url = site.serve("/chart", 200, Map.of(), Arrays.copyOf(png(), 100_000));

    byte[] copy = cache.get(url, "ann").orElseThrow();

    assertThat(copy).hasSizeLessThan(10_000);
    assertThat(ImageIO.read(new ByteArrayInputStream(copy)).getRGB(1, 1)).isEqualTo(TRANSLUCENT);
    assertThat(cache.get(url, "ann")).containsSame(copy);
    assertThat(cache.get(site.page("/svg", "<svg/>"), "ann")).isEmpty();
  }

  @Test
  void shouldLimitTheRequestsThatWaitForDownloads() {
    var responds = new CompletableFuture<Boolean>();
    URI slow = site.handle("/slow", _ -> responds.join());
    var waiting = CompletableFuture.supplyAsync(() -> cache.get(slow, "ann"));
    await().until(() -> site.requests.contains("/slow"));

    assertThatThrownBy(() -> cache.get(site.page("/other", ""), "bob"))
        .hasMessageContaining("too many");

    responds.complete(true);
    assertThat(waiting.join()).isEmpty();
  }

  @Test
  void shouldReturnStablePathsAndApplyTheEgressPolicy() {
    try (TestSite internal = new TestSite("127.0.0.2")) {
      String url = internal.serve("/icon", 200, Map.of(), png()) + "?" + "a".repeat(2_900);
      String path = images.ofUrl(url).orElseThrow();

      assertThat(new BlockImages(api.database).ofUrl(url)).contains(path);
      assertThat(status(path)).isEqualTo(404);
      assertThat(internal.requests).isEmpty();
    }
    String avatar = Api.BASE + "/pictures/" + "a".repeat(22) + "?size=small";
    assertThat(images.ofUrl("http://localhost" + avatar)).contains(avatar);
    assertThat(images.ofUrl("data:image/png;base64,AAAA")).isEmpty();
  }

  @Test
  void shouldServeOnlySignedImageFilesOfTheBotAndKeepThem() {
    SlackBot bot = SlackBot.create(api, "write");
    UserId id = bot.user().userId();
    FileId image = bot.uploadImage("a.png");
    String path = showInHomeTab(bot, image);
    String forged = Api.BASE + BlockImages.PATH + new ImageTokens("other").sign(id + "/" + image);
    FileStore files = new FileStore(api.database);

    files.deleteUnattached(Instant.now().plus(Duration.ofDays(7)), Integer.MAX_VALUE);

    assertThat(status(path)).isEqualTo(200);
    assertThat(
            List.of(
                forged,
                showInHomeTab(SlackBot.create(api, "read", "write"), image),
                showInHomeTab(bot, bot.upload("a.png", new byte[9]))))
        .map(this::status)
        .containsOnly(404);
    files.deleteUnattached(Instant.now().plus(Duration.ofDays(400)), Integer.MAX_VALUE);
    assertThat(status(path)).isEqualTo(404);
  }

  @Test
  void shouldRejectMalformedTokens() {
    ImageTokens tokens = new ImageTokens("key");
    List<String> parts = List.of("AAAAAAAAAAAA", "_", "=", "%", "木", "b");
    Fuzz.forEachSeed(
        random -> assertThat(tokens.verify(Fuzz.randomText(random, parts, 10))).isEmpty());
  }

  private String showInHomeTab(SlackBot bot, FileId file) {
    ApiUser reader = api.createUser();
    bot.ok("apps.connections.open");
    bot.ok(
        "views.publish",
        "user_id",
        SlackIds.user(reader.userId()),
        "view",
        Map.of("type", "home", "blocks", List.of(SlackBot.imageBlock(file))));
    return reader.get("/bots/" + bot.user().id() + "/home").json().findPath("url").asText();
  }
}
