package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.feature.notifications.push.webpush.VapidKey;
import io.kodama.model.RoomId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests push subscriptions and notification preferences. */
class DevicesIT {

  private static final String POINT =
      "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";
  private static final String SECRET = "BTBZMqHH6r4Tts7J_aSIgg";

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();

  private static Map<String, Object> browser(String endpoint) {
    return Map.of(
        "kind",
        "webpush",
        "subscription",
        Map.of("endpoint", endpoint, "keys", Map.of("p256dh", POINT, "auth", SECRET)),
        "language",
        "ja");
  }

  private static Map<String, Object> android(String token) {
    return Map.of("kind", "fcm", "subscription", Map.of("token", token));
  }

  @Test
  void shouldListSupportedPushKinds() {
    TestResponse offer = ann.get("/push");

    assertThat(offer.json().get("kinds")).hasToString("[\"webpush\",\"fcm\",\"log\"]");
    String stored = api.database.installation().getOrSet("push.vapid-key", "unused");
    assertThat(offer.json().get("vapid_public_key").textValue())
        .isEqualTo(VapidKey.parse(stored).publicKey());
  }

  @Test
  void shouldListSubscribedDevices() {
    assertThat(ann.get("/devices").fieldValues("devices", "device_id")).isEmpty();

    assertThat(ann.put("/devices/web/push", browser("https://push.example/" + ann.id())).status())
        .isEqualTo(204);
    assertThat(ann.put("/devices/phone/push", android("a" + ann.id())).status()).isEqualTo(204);
    assertThat(
            ann.put(
                    "/devices/phone/push",
                    Map.of("kind", "fcm", "subscription", Map.of("token", "b", "payload", "data")))
                .status())
        .isEqualTo(204);
    assertThat(ann.put("/devices/phone/push", Map.of("kind", "log")).status()).isEqualTo(204);

    assertThat(ann.get("/devices").fieldValues("devices", "device_id"))
        .containsExactly("phone", "web");
    assertThat(ann.get("/devices").fieldValues("devices", "push"))
        .containsExactly("log", "webpush");
    assertThat(ann.delete("/devices/phone/push").status()).isEqualTo(204);
    assertThat(ann.delete("/devices/phone/push").status()).isEqualTo(204);
    assertThat(ann.get("/devices").fieldValues("devices", "device_id")).containsExactly("web");
  }

  @Test
  void shouldMoveAddressToLastSubscriber() {
    ApiUser bob = api.createUser();
    ann.put("/devices/web/push", browser("https://push.example/shared"));

    bob.put("/devices/web/push", browser("https://push.example/shared"));

    assertThat(ann.get("/devices").fieldValues("devices", "device_id")).isEmpty();
    assertThat(bob.get("/devices").fieldValues("devices", "push")).containsExactly("webpush");
  }

  @Test
  void shouldKeepTwentyMostRecentSubscriptions() {
    for (int i = 10; i <= 30; i++) {
      ann.put("/devices/d" + i + "/push", android("t" + i + "-" + ann.id()));
    }

    assertThat(ann.get("/devices").fieldValues("devices", "device_id"))
        .hasSize(20)
        .contains("d11", "d30")
        .doesNotContain("d10");
  }

  @Test
  void shouldDeleteSubscriptionsWhenSessionEnds() {
    String name = api.newUsername();
    TestResponse signUp =
        api.client.call(
            null,
            "POST",
            "/auth/register",
            Map.of("username", name, "password", "correct horse", "device_id", "phone"));
    String token = signUp.json().get("access_token").textValue();
    api.client.call(token, "PUT", "/devices/phone/push", android("t" + name));
    api.client.call(token, "PUT", "/devices/browser/push", browser("https://push.example/" + name));
    assertThat(api.client.call(token, "GET", "/devices").fieldValues("devices", "push"))
        .containsExactly("webpush", "fcm");

    api.client.call(
        token,
        "POST",
        "/auth/logout",
        Map.of("refresh_token", signUp.json().get("refresh_token").textValue()));

    Map<String, String> elsewhere =
        Map.of("username", name, "password", "correct horse", "device_id", "laptop");
    TestResponse signIn = api.client.call(null, "POST", "/auth/login", elsewhere);
    String other = signIn.json().get("access_token").textValue();
    assertThat(api.client.call(other, "GET", "/devices").fieldValues("devices", "device_id"))
        .containsExactly("laptop");
  }

  @Test
  void shouldRejectInvalidSubscription() {
    for (String body :
        List.of(
            "{}",
            "{\"kind\":\"pigeon\"}",
            "{\"kind\":\"apns\",\"subscription\":{\"token\":\"not set up here\"}}",
            "{\"kind\":\"fcm\"}",
            "{\"kind\":\"fcm\",\"subscription\":{\"token\":\"\"}}",
            "{\"kind\":\"fcm\",\"subscription\":{\"token\":\"a b\"}}",
            "{\"kind\":\"fcm\",\"subscription\":{\"token\":\"a\",\"payload\":\"both\"}}",
            "{\"kind\":\"fcm\",\"subscription\":{\"token\":\"" + "x".repeat(2049) + "\"}}",
            "{\"kind\":\"log\",\"language\":\"tlh\"}",
            "{\"kind\":\"webpush\",\"subscription\":{\"endpoint\":\"https://push.example/\"}}",
            subscription("ftp://push.example/", POINT, SECRET),
            subscription("https:///x", POINT, SECRET),
            subscription("https://a@push.example/", POINT, SECRET),
            subscription("https://push.example/", POINT.substring(2), SECRET),
            subscription("https://push.example/", POINT, "*"))) {
      assertThat(ann.put("/devices/phone/push", body).status()).as(body).isEqualTo(422);
    }
    assertThat(ann.put("/devices/a%07b/push", Map.of("kind", "log")).status()).isEqualTo(422);
    assertThat(ann.get("/devices").fieldValues("devices", "device_id")).isEmpty();
  }

  private static String subscription(String endpoint, String point, String secret) {
    return """
    {"kind":"webpush","subscription":{"endpoint":"%s","keys":{"p256dh":"%s","auth":"%s"}}}\
    """
        .formatted(endpoint, point, secret);
  }

  @Test
  void shouldStoreGlobalPreferences() {
    assertThat(ann.get("/users/me/notifications").body())
        .isEqualTo("{\"level\":\"all\",\"quiet_hours\":null}");
    Map<String, Object> nights =
        Map.of(
            "level",
            "mentions",
            "quiet_hours",
            Map.of("from", "22:00", "to", "07:30", "time_zone", "Asia/Tokyo"));

    assertThat(ann.put("/users/me/notifications", nights).status()).isEqualTo(204);

    assertThat(ann.get("/users/me/notifications").body())
        .isEqualTo(
            "{\"level\":\"mentions\",\"quiet_hours\":"
                + "{\"from\":\"22:00\",\"to\":\"07:30\",\"time_zone\":\"Asia/Tokyo\"}}");
    String weekends =
        """
        {"level":"all","quiet_hours":\
        {"from":"19:00","to":"08:00","time_zone":"Asia/Tokyo","days":%s}}\
        """;
    assertThat(ann.put("/users/me/notifications", weekends.formatted("[7,6]")).status())
        .isEqualTo(204);
    assertThat(ann.get("/users/me/notifications").body()).isEqualTo(weekends.formatted("[6,7]"));
    for (String body :
        List.of(
            weekends.formatted("[0]"),
            weekends.formatted("[8]"),
            weekends.formatted("[null]"),
            weekends.formatted("\"sat\""),
            "{}",
            "{\"level\":\"some\"}",
            "{\"level\":\"all\",\"quiet_hours\":{\"from\":\"22:00\",\"to\":\"07:00\"}}",
            quiet("22:00", "22:00", "UTC"),
            quiet("24:00", "07:00", "UTC"),
            quiet("22:00", "7:00", "UTC"),
            quiet("22:00", "07:00", "Middle/Earth"))) {
      assertThat(ann.put("/users/me/notifications", body).status()).as(body).isEqualTo(422);
    }
  }

  private static String quiet(String from, String to, String zone) {
    return """
    {"level":"all","quiet_hours":{"from":"%s","to":"%s","time_zone":"%s"}}\
    """
        .formatted(from, to, zone);
  }

  @Test
  void shouldStoreRoomPreferences() {
    RoomId room = api.createGroup(ann);
    String path = "/rooms/" + room + "/notifications";
    assertThat(ann.get(path).body()).isEqualTo("{\"level\":null,\"muted_until\":null}");

    Map<String, Object> preferences = new HashMap<>();
    preferences.put("level", "none");
    preferences.put("muted_until", "2030-05-01T12:00:00Z");
    assertThat(ann.put(path, preferences).status()).isEqualTo(204);

    assertThat(ann.get(path).body())
        .isEqualTo("{\"level\":\"none\",\"muted_until\":\"2030-05-01T12:00:00.000Z\"}");
    assertThat(ann.put(path, "{}").status()).isEqualTo(204);
    assertThat(ann.get(path).body()).isEqualTo("{\"level\":null,\"muted_until\":null}");
    for (String body :
        List.of(
            "{\"level\":\"some\"}",
            "{\"muted_until\":\"tomorrow\"}",
            "{\"muted_until\":\"+999999999-01-01T00:00:00Z\"}")) {
      assertThat(ann.put(path, body).status()).as(body).isEqualTo(422);
    }
    assertThat(api.createUser().get(path).status()).isEqualTo(404);
    assertThat(api.createUser().put(path, "{}").status()).isEqualTo(404);
  }
}
