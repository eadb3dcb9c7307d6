package io.kodama.feature.linkpreviews;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.SettingsCatalog;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.Marketplace;
import io.kodama.core.api.CoreStores;
import io.kodama.core.rules.BackendSettings;
import io.kodama.core.rules.SendingRules;
import io.kodama.model.RoomId;
import io.kodama.platform.outbound.StandardWebhook;
import io.kodama.platform.outbound.TestWebhookReceiver;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A managed room shows only the link previews that its backend allows. */
class LinkPreviewCheckIT {
  private static final String PATH = "/check";

  private final ApiFixture api = ApiFixture.shared();
  @AutoClose private final TestWebhookReceiver backend = new TestWebhookReceiver();
  @AutoClose private final TestSite site = new TestSite("127.0.0.1");

  @AutoClose
  private final PreviewLoader loader =
      new PreviewLoader(new WebFetcher(ApiFixture.LOOPBACK, ApiFixture.TIMEOUT));

  @Test
  void shouldOmitAPreviewThatTheBackendRejects() throws InterruptedException {
    Marketplace shop = new Marketplace(api);
    ApiUser buyer = shop.createUser();
    RoomId room = shop.createRoom(api.newUsername(), buyer);
    String messages = "/rooms/" + room + "/messages";
    buyer.post(
        messages,
        ApiFixture.newMessage(
            site.page("/a", "<title>Call 555-0100</title>")
                + " "
                + site.page("/b", "<title>Vase</title>")));
    backend.handle(
        PATH,
        call -> {
          String texts = backend.requests(PATH).getLast().body().at("/data/texts").toString();
          call.sendResponseHeaders(200, 0);
          call.getResponseBody()
              .write(("{\"allow\":" + !texts.contains("555-0100") + "}").getBytes(UTF_8));
        });

    CoreStores stores = api.stores();
    try (SendingRules rules = stores.sendingRules()) {
      Map<String, String> settings =
          Map.of(
              "backend.check-url", backend.url(PATH),
              "backend.secret", StandardWebhook.newSecret(),
              "backend.check-timeout", "1m");
      rules.configure(
          SettingsCatalog.sources().flags(settings).load().get(BackendSettings.GROUP),
          ApiFixture.LOOPBACK);
      new LinkPreviewUpdater(
              stores,
              new LinkPreviewStore(api.database),
              loader,
              Optional.empty(),
              _ -> {},
              InstantSource.system())
          .process(new LinkPreviewStore.Job(0, room, 1, true));
    }

    assertThat(buyer.get(messages + "/1").fieldValues("links", "title")).containsExactly("Vase");
    assertThat(backend.requests(PATH))
        .map(request -> request.body().path("type").asText() + request.body().at("/data/seq"))
        .containsExactly("link_preview.adding1", "link_preview.adding1");
  }
}
