package io.kodama.feature.email;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that an email invitation opens an imported account, and no other. */
class ImportedUserSignInIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ImportedAccounts imported = new ImportedAccounts(api);

  private TestResponse claim(String code) {
    return api.client.call(
        null, "POST", "/auth/claim", Map.of("invite", code, "password", ApiFixture.PASSWORD));
  }

  private JsonNode invitedAccount(String code) {
    return api.client.call(null, "GET", "/invites/" + code, null).json().path("account");
  }

  private TestResponse signIn(String login, String password) {
    return api.client.call(
        null, "POST", "/auth/login", Map.of("username", login, "password", password));
  }

  @Test
  void shouldClaimOnceJoinTheRoomsAndSignInWithTheAddress() {
    ApiUser ann = api.createUser();
    RoomId room = api.createGroup(ann);
    ApiUser user = imported.create();
    String address = ImportedAccounts.addressOf(user).toUpperCase(Locale.ROOT);
    byte[] list = ("Name,Email\nLou," + address).getBytes(UTF_8);
    assertThat(api.admin().post("/admin/people/preview", list).body()).doesNotContain("left_out");
    String code = imported.invite(ann, address, room);
    String second = imported.invite(ann, address);

    assertThat(invitedAccount(code))
        .hasToString("{\"username\":\"%s\",\"claimable\":true}".formatted(user.username()));
    assertThat(claim(code).json().at("/user/username").textValue()).isEqualTo(user.username());

    assertThat(List.of(claim(code).status(), claim(second).status())).containsOnly(403);
    assertThat(ann.get("/rooms/" + room + "/members").body()).contains(user.id());
    assertThat(signIn(address, ApiFixture.PASSWORD).status()).isEqualTo(200);
    assertThat(signIn(address, "not the password").status()).isEqualTo(401);
    assertThat(api.admin().get("/admin/audit?action=account_claimed").body()).contains(user.id());
  }

  @Test
  void shouldClaimNoAccountThatChangedAfterTheInvitation() {
    ApiUser ann = api.createUser();
    Map<String, Object> changes =
        Map.of("admin", true, "user_manager", true, "deactivated", true, "email", "new@x.example");
    changes.forEach(
        (field, value) -> {
          ApiUser user = imported.create();
          String code = imported.invite(ann, ImportedAccounts.addressOf(user));
          api.updateUser(user, field, value);

          assertThat(invitedAccount(code).path("claimable").asBoolean()).as(field).isFalse();
          assertThat(claim(code).status()).as(field).isEqualTo(403);
          api.admin().delete("/admin/users/" + user.id());
        });
  }

  @Test
  void shouldClaimNothingWithoutAValidInvitationToTheOnlyImportedOwner() {
    ApiUser ann = api.createUser();
    ApiUser notImported = api.createUser();
    api.updateUser(notImported, "email", ImportedAccounts.addressOf(notImported));
    ApiUser shared = imported.create();
    api.updateUser(api.createUser(), "email", ImportedAccounts.addressOf(shared));
    String address = ImportedAccounts.addressOf(imported.create());
    ApiUser leaver = api.createUser();
    String revoked = imported.invite(leaver, address);
    api.updateUser(leaver, "deactivated", true);

    assertThat(
            List.of(
                ann.post("/invites", Map.of()).text("code"),
                imported.invite(ann, ImportedAccounts.addressOf(notImported)),
                imported.invite(ann, ImportedAccounts.addressOf(shared)),
                imported.invite(ann, address.replace("@i", "@İ")),
                revoked))
        .map(code -> claim(code).status())
        .containsOnly(403);
  }

  @Test
  void shouldNotSignInWithASharedAddress() {
    ApiUser ann = api.registerUser();
    String address = ImportedAccounts.addressOf(ann);
    api.updateUser(ann, "email", address);
    api.updateUser(api.registerUser(), "email", address);

    assertThat(signIn(address, ApiFixture.PASSWORD).status()).isEqualTo(401);
  }

  @Test
  void shouldInviteAnAddressOnceInAnyCase() {
    String name = api.newUsername();
    List<String> emails = List.of(name + "@cy.example", name + "@CY.example");

    TestResponse sent = api.createUser().post("/invites/emails", Map.of("emails", emails));

    assertThat(sent.fieldValues("invites", "sent_to")).containsExactly(emails.getFirst());
  }
}
