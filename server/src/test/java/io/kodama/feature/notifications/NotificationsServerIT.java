package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.sun.net.httpserver.HttpServer;
import io.kodama.app.Server;
import io.kodama.app.TestServers;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.feature.notifications.push.webpush.FakeWebPushClient;
import io.kodama.model.UserId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows a message through a whole server to a push service, an SMTP server and a connected
 * device.
 */
@Tag("system")
class NotificationsServerIT {
  private final BlockingQueue<byte[]> pushes = new LinkedBlockingQueue<>();
  private final FakeWebPushClient browser = new FakeWebPushClient();
  @TempDir private Path folder;
  private GreenMail smtp;
  private HttpServer pushService;

  @BeforeEach
  void start() throws IOException {
    ServerSetup setup = new ServerSetup(0, "127.0.0.1", "smtp");
    setup.setServerStartupTimeout(60_000);
    smtp = new GreenMail(setup);
    smtp.start();
    pushService = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    pushService.createContext(
        "/",
        call -> {
          try (call) {
            pushes.add(call.getRequestBody().readAllBytes());
            call.sendResponseHeaders(201, -1);
          }
        });
    pushService.start();
  }

  @AfterEach
  void stop() {
    pushService.stop(0);
    smtp.stop();
  }

  private String nextPush() throws Exception {
    return browser.decrypt(pushes.poll(60, TimeUnit.SECONDS));
  }

  @Test
  void shouldPushEmailAndReportMessageWithoutHiddenContent() throws Exception {
    Map<String, String> settings =
        Map.of(
            "api-key",
            ApiFixture.CONFIGURED_KEY,
            "http.public-url",
            "https://chat.example",
            "outbound.allowed-networks",
            "127.0.0.1/32",
            "push.contents",
            "none",
            "mail.host",
            "127.0.0.1",
            "mail.port",
            String.valueOf(smtp.getSmtp().getPort()),
            "mail.security",
            "none",
            "mail.from",
            "chat@chat.example",
            "mail.missed-messages",
            "text",
            "mail.missed-delay",
            "1s");
    try (Server server =
        Server.start(TestServers.config(TestServers.initDataDirectory(folder), settings))) {
      URI url = URI.create(server.url());
      ValidatingApiClient client = new ValidatingApiClient(url);
      ApiUser ann = signIn(client, "ann");
      ApiUser bob = signIn(client, "bob");
      bob.put(
          "/devices/browser/push",
          Map.of(
              "kind",
              "webpush",
              "subscription",
              Map.of(
                  "endpoint",
                  "http://127.0.0.1:" + pushService.getAddress().getPort() + "/",
                  "keys",
                  Map.of("p256dh", browser.publicKey(), "auth", browser.secret()))));
      assertThat(bob.post("/push/test").status()).isEqualTo(200);
      assertThat(nextPush()).contains("\"kind\":\"test\"").doesNotContain("room_id");

      String room =
          ann.post("/rooms", Map.of("room_type", "direct", "member_ids", List.of(bob.id())))
              .text("room_id");
      ann.post("/rooms/" + room + "/messages", ApiFixture.newMessage("secret"));

      assertThat(nextPush()).contains("\"badge\":\"1\"", "\"inbox_count\":\"1\"", "\"seq\":\"1\"");
      await().until(() -> smtp.getReceivedMessages().length == 1);
      assertThat(smtp.getReceivedMessages()[0].getContent().toString())
          .contains("/r/" + room + "/1")
          .doesNotContain("secret");
      try (RawConnection tab = RawConnection.open(url)) {
        tab.hello(bob.token(), "tab");
        tab.send(new ClientFrame.Delivered(room, 1));
        await()
            .untilAsserted(
                () ->
                    assertThat(bob.get("/rooms/" + room + "/messages/1/delivery").body())
                        .contains("\"received\":true", "\"outcome\":\"accepted\""));
      }
    }
  }

  private static ApiUser signIn(ValidatingApiClient client, String name) {
    String key = ApiFixture.CONFIGURED_KEY;
    String id =
        client
            .call(key, "POST", "/admin/users", Map.of("users", List.of(Map.of("username", name))))
            .fieldValues("users", "user_id")
            .getFirst();
    String code = client.call(key, "POST", "/admin/users/" + id + "/reset").text("code");
    String token =
        client
            .call(
                null,
                "POST",
                "/auth/reset",
                Map.of("code", code, "password", ApiFixture.PASSWORD, "device_id", "laptop"))
            .text("access_token");
    client.call(key, "PATCH", "/admin/users/" + id, Map.of("email", name + "@office.example"));
    return new ApiUser(client, UserId.parse(id).orElseThrow(), name, token);
  }
}
