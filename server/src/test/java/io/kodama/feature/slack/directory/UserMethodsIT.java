package io.kodama.feature.slack.directory;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.slack.api.methods.response.users.UsersInfoResponse;
import com.slack.api.util.json.GsonFactory;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackIds;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

class UserMethodsIT {
  private final ApiFixture fixture = ApiFixture.shared();
  private final SlackBot plain = SlackBot.create(fixture, "read", "write");
  private final SlackBot bot = SlackBot.create(fixture, "read", "users");
  private final ApiUser alice = fixture.createUser();
  private final String aliceId = SlackIds.user(alice.userId());
  private final String email = alice.username() + "@example.com";

  @Test
  void shouldNameTheMissingRight() {
    for (String method :
        List.of("users.list", "users.lookupByEmail", "usergroups.list", "usergroups.users.list")) {
      TestResponse response = plain.call(method);
      assertThat(
              List.of(response.text("error"), response.text("needed"), response.text("provided")))
          .containsExactly("missing_scope", "users", "read,write");
    }
  }

  @Test
  void shouldRevealEmailAndAdministratorsOnlyWithTheRight() {
    fixture.updateUser(alice, "email", email);
    String admin = SlackIds.user(fixture.admin().userId());

    assertThat(plain.ok("users.info", "user", aliceId).toString())
        .contains(alice.username())
        .doesNotContain(email);
    assertThat(plain.ok("users.info", "user", admin).at("/user/is_admin").asBoolean()).isFalse();
    assertThat(bot.ok("users.info", "user", admin).at("/user/is_admin").asBoolean()).isTrue();
    assertThat(bot.ok("users.profile.get", "user", aliceId).at("/profile/email").asText())
        .isEqualTo(email);
    assertThat(
            bot.ok("users.lookupByEmail", "email", email.toUpperCase(Locale.ROOT))
                .at("/user/id")
                .asText())
        .isEqualTo(aliceId);
    assertThat(bot.error("users.lookupByEmail", "email", "no" + email))
        .isEqualTo("users_not_found");
    assertThat(bot.error("users.info", "user", "U0000000001")).isEqualTo("user_not_found");
  }

  @Test
  void shouldPageThroughOnlyThePeersOfAGuestBot() {
    ApiUser stranger = fixture.createUser();
    fixture.createGroup(alice, bot.user(), plain.user());
    fixture.updateUser(bot.user(), "guest", true);

    assertThat(bot.listAll("users.list", "members", "limit", 2))
        .map(user -> user.get("id").asText())
        .containsExactlyInAnyOrder(aliceId, bot.id(), plain.id());
    assertThat(bot.error("users.info", "user", SlackIds.user(stranger.userId())))
        .isEqualTo("user_not_found");
    assertThat(bot.error("usergroups.list")).isEqualTo("restricted_action");
  }

  @Test
  void shouldListGroupsWithTheirMembers() {
    String handle = fixture.newUsername();
    String group =
        fixture
            .admin()
            .post("/admin/groups", Map.of("handle", handle, "name", handle))
            .text("group_id");
    fixture.admin().put("/admin/groups/" + group + "/members/" + alice.id(), "");

    JsonNode listed =
        bot.ok("usergroups.list", "include_users", 1)
            .get("usergroups")
            .valueStream()
            .filter(json -> json.get("handle").asText().equals(handle))
            .findAny()
            .orElseThrow();
    assertThat(listed.get("users")).map(JsonNode::asText).containsExactly(aliceId);
    assertThat(bot.ok("usergroups.users.list", "usergroup", listed.get("id").asText()).get("users"))
        .isEqualTo(listed.get("users"));
  }

  private UsersInfoResponse info() {
    return info(plain);
  }

  private UsersInfoResponse info(SlackBot caller) {
    return GsonFactory.createSnakeCase()
        .fromJson(caller.ok("users.info", "user", aliceId).toString(), UsersInfoResponse.class);
  }

  @Test
  void shouldHaveAnImageWithoutAnAvatar() throws IOException {
    var user = info().getUser();

    assertThat(user.getUpdated()).isPositive();
    assertThat(user.getProfile().getAvatarHash()).isNotEmpty();
    assertThat(ImageIO.read(URI.create(user.getProfile().getImage48()).toURL()).getWidth())
        .isEqualTo(96);
  }

  @Test
  void shouldReturnTheJobTitleButNoPhoneNumberWithoutTheUsersRight() {
    alice.patch("/users/me", Map.of("job_title", "Buyer", "phone", "555"));

    assertThat(info().getUser().getProfile())
        .extracting("title", "phone")
        .containsExactly("Buyer", "");
  }

  @Test
  void shouldUseTheZoneOfTheWorkingHoursOrElseOfTheBrowser() {
    alice.put("/users/me/locale", Map.of("language", "ja"));
    assertThat(info().getUser()).extracting("tz", "locale").containsExactly("UTC", "ja-JP");

    alice.put("/users/me/locale", Map.of("language", "en", "time_zone", "Asia/Tokyo"));
    Map<String, String> unknown = Map.of("language", "ja", "time_zone", "Etc/Unknown");
    assertThat(alice.put("/users/me/locale", unknown).text("detail")).contains("time_zone");
    alice.patch("/users/me/notifications/email", Map.of("language", "en"));
    assertThat(info().getUser())
        .extracting("tz", "tzOffset", "tzLabel", "locale")
        .containsExactly("Asia/Tokyo", 32_400, "Japan Standard Time", "en-US");
    assertThat(fixture.createUser().get("/users/" + alice.id()).body()).doesNotContain("Tokyo");

    alice.patch(
        "/users/me",
        Map.of(
            "working_hours",
            Map.of(
                "days", List.of(1), "from", "09:00", "to", "17:00", "time_zone", "Europe/Berlin")));
    assertThat(info().getUser().getTz()).isEqualTo("Europe/Berlin");
  }

  @Test
  void shouldWithholdWhatTheProfileWithholds() {
    alice.put("/users/me/locale", Map.of("language", "en", "time_zone", "Asia/Tokyo"));
    alice.patch("/users/me", Map.of("phone", "555-0100"));
    assertThat(info(plain).getUser())
        .extracting("tz", "profile.phone")
        .containsExactly("Asia/Tokyo", "");
    assertThat(bot.ok("users.list", "limit", 5).toString()).contains("Asia/Tokyo", "555-0100");

    assertThat(alice.put("/blocks/" + bot.user().id(), "").status()).isEqualTo(204);

    assertThat(info(bot).getUser()).extracting("tz", "profile.phone").containsExactly("UTC", "");
    assertThat(bot.ok("users.list", "limit", 5).get("members"))
        .filteredOn(user -> user.get("id").asText().equals(aliceId))
        .map(user -> user.get("tz").asText())
        .containsExactly("UTC");
  }

  @Test
  void shouldListCustomEmojiWithTheirImages() throws IOException {
    String name = fixture.newUsername();
    try (InputStream image =
        URI.create(info().getUser().getProfile().getImage48()).toURL().openStream()) {
      fixture.admin().put("/emoji/" + name, image.readAllBytes());
    }

    assertThat(
            ImageIO.read(
                URI.create(plain.ok("emoji.list").requiredAt("/emoji/" + name).asText()).toURL()))
        .isNotNull();
    fixture.admin().delete("/emoji/" + name);
  }
}
