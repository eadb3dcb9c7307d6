package io.kodama.feature.users;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.RoomId;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

/** Tests user profiles and avatars. */
class ProfilesIT {

  private static final Map<String, Object> HOURS =
      Map.of("days", List.of(5, 1, 3), "from", "22:00", "to", "06:30", "time_zone", "Asia/Tokyo");

  private final ApiFixture api = ApiFixture.shared();

  @Test
  void shouldIncludeProfileInEveryUserView() {
    ApiUser ann = api.createUser();
    ApiUser bob = api.createUser();
    RoomId direct = api.createDirectRoom(ann, bob);
    String until =
        Instant.now().plus(Duration.ofHours(1)).truncatedTo(ChronoUnit.MILLIS).toString();
    Map<String, Object> status = Map.of("emoji", "☕", "text", " 休憩中 ", "until", until);

    TestResponse changed =
        ann.patch(
            "/users/me", Map.of("reading", "ﾀﾅｶ ﾊﾅｺ", "status", status, "working_hours", HOURS));

    assertThat(changed.status()).isEqualTo(200);
    JsonNode profile = changed.json();
    assertThat(profile.get("reading").textValue()).isEqualTo("タナカ ハナコ");
    assertThat(profile.at("/status/emoji").textValue()).isEqualTo("☕");
    assertThat(profile.at("/status/text").textValue()).isEqualTo("休憩中");
    assertThat(profile.at("/working_hours/days").toString()).isEqualTo("[1,3,5]");
    for (JsonNode seen :
        List.of(
            bob.get("/users/" + ann.id()).json(),
            bob.get("/users?query=" + ann.username()).json().at("/users/0"),
            bob.get("/rooms/" + direct).json().get("peer"),
            bob.get("/rooms").json().at("/rooms/0/peer"),
            bob.get("/rooms/" + direct + "/members").json().at("/members/0"))) {
      for (String field : List.of("reading", "status", "working_hours")) {
        assertThat(seen.get(field)).as(field).isEqualTo(profile.get(field));
      }
    }
  }

  @Test
  void shouldMarkAUserOnlyWhileTheAccountIsDeactivated() {
    ApiUser ann = api.createUser();
    ApiUser bob = api.createUser();
    RoomId direct = api.createDirectRoom(ann, bob);
    String account = "/admin/users/" + ann.id();

    for (boolean deactivated : List.of(true, false)) {
      api.admin().patch(account, Map.of("deactivated", deactivated));

      assertThat(
              List.of(
                  bob.get("/users/" + ann.id()).json(),
                  bob.get("/users?query=" + ann.username()).json().at("/users/0"),
                  bob.get("/rooms/" + direct).json().get("peer"),
                  bob.get("/rooms").json().at("/rooms/0/peer"),
                  bob.get("/rooms/" + direct + "/members").json().at("/members/0")))
          .extracting(user -> user.path("deactivated").asText("absent"))
          .containsOnly(deactivated ? "true" : "absent");
    }

    api.admin().delete(account);
    assertThat(bob.get("/users/" + ann.id()).json().fieldNames())
        .toIterable()
        .containsExactly("user_id", "username", "display_name", "former");
  }

  @Test
  void shouldClearFieldsWhenSetToEmpty() {
    ApiUser ann = api.createUser();
    Map<String, Object> all =
        Map.of("reading", "あん", "status", Map.of("text", "x"), "working_hours", HOURS);

    ann.patch("/users/me", all);
    TestResponse none =
        ann.patch(
            "/users/me", Map.of("reading", "", "status", Map.of(), "working_hours", Map.of()));
    assertThat(none.json().fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder(
            "user_id",
            "username",
            "display_name",
            "admin",
            "created_at",
            "offline_storage",
            "permissions");
  }

  @Test
  void shouldFindUsersByPhoneticName() {
    ApiUser ann = api.createUser();
    String mark = "ま" + api.newUsername();
    ann.patch("/users/me", Map.of("display_name", "田中", "reading", "たなか" + mark));

    for (String renamed : List.of("田中", "田中 花子")) {
      ann.patch("/users/me", Map.of("display_name", renamed));
      String query = URLEncoder.encode("ナカ" + mark, StandardCharsets.UTF_8);
      assertThat(ann.get("/users?query=" + query).fieldValues("users", "user_id"))
          .containsExactly(ann.id());
    }
  }

  @Test
  void shouldRejectInvalidProfileFields() {
    ApiUser ann = api.createUser();
    for (Map<String, Object> wrong :
        List.<Map<String, Object>>of(
            Map.of("reading", "田中"),
            Map.of("reading", "あ".repeat(65)),
            Map.of("status", "busy"),
            Map.of("status", Map.of("emoji", "ab")),
            Map.of("status", Map.of("emoji", "🌸🌸")),
            Map.of("status", Map.of("text", "a\nb")),
            Map.of("status", Map.of("text", "a".repeat(101))),
            Map.of("status", Map.of("text", "a", "until", "2020-01-01T00:00:00Z")),
            Map.of("status", Map.of("text", "a", "until", "tomorrow")),
            Map.of("working_hours", Map.of("days", List.of(1))),
            Map.of("working_hours", Map.of("days", List.of(8))),
            Map.of("working_hours", List.of()))) {
      assertThat(ann.patch("/users/me", wrong).status()).as(wrong.toString()).isEqualTo(422);
    }
  }

  private static byte[] image(int colour) throws IOException {
    BufferedImage image = new BufferedImage(400, 400, BufferedImage.TYPE_INT_RGB);
    image.setRGB(10, 10, colour);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ImageIO.write(image, "png", bytes);
    return bytes.toByteArray();
  }

  @Test
  void shouldServeAvatarUntilReplaced() throws IOException {
    ApiUser ann = api.createUser();

    TestResponse given = ann.put("/users/me/picture", image(1));

    String url = given.text("picture_url");
    TestResponse shown = api.client.exchange("GET", url + "?size=small", null, Map.of());
    assertThat(shown.status()).isEqualTo(200);
    assertThat(shown.headers().map())
        .containsEntry("content-type", List.of("image/jpeg"))
        .containsEntry("cache-control", List.of("private, max-age=31536000, immutable"))
        .containsEntry("content-security-policy", List.of("default-src 'none'; sandbox"));
    assertThat(ann.put("/users/me/picture", image(1)).text("picture_url")).isEqualTo(url);
    assertThat(api.client.exchange("GET", url + "?size=huge", null, Map.of()).status())
        .isEqualTo(422);

    TestResponse other = ann.put("/users/me/picture", image(0xFFFFFF));
    assertThat(other.text("picture_url")).isNotEqualTo(url);
    assertThat(api.client.exchange("GET", url, null, Map.of()).status()).isEqualTo(404);
    assertThat(ann.delete("/users/me/picture").json().has("picture_url")).isFalse();
    String last = other.text("picture_url");
    assertThat(api.client.exchange("GET", last, null, Map.of()).status()).isEqualTo(404);
  }

  @Test
  void shouldRejectInvalidOrOversizedAvatar() {
    ApiUser ann = api.createUser();

    assertThat(ann.put("/users/me/picture", "<svg/>").code()).isEqualTo("invalid");
    assertThat(ann.put("/users/me/picture", new byte[12 * 1024 * 1024 + 1]).code())
        .isEqualTo("too_large");
    assertThat(api.client.call(null, "PUT", "/users/me/picture", "x").status()).isEqualTo(401);
  }

  @Test
  void shouldClearProfileWhenUserIsDeleted() throws IOException {
    ApiUser ann = api.registerUser();
    ann.patch("/users/me", Map.of("status", Map.of("text", "here")));
    String url = ann.put("/users/me/picture", image(2)).text("picture_url");

    api.admin().delete("/admin/users/" + ann.id());

    assertThat(api.admin().get("/users/" + ann.id()).json().fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder("user_id", "username", "display_name", "former");
    assertThat(api.client.exchange("GET", url, null, Map.of()).status()).isEqualTo(404);
  }
}
