package io.kodama.feature.integrations.outgoing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.RoomId;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests ownership of outgoing webhooks through the API. No events are delivered in these tests. */
class OutgoingWebhooksIT {

  private static final String URL = "http://127.0.0.1:1/private-token";

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser owner = api.createUser();
  private final ApiUser creator = api.createUser();
  private final ApiUser member = api.createUser();
  private final RoomId room = api.createGroup(owner, creator, member);
  private final String path = "/rooms/" + room;
  private final String membership = path + "/members/" + creator.id();
  private final String account = "/admin/users/" + creator.id();
  private String webhook = "";

  @BeforeEach
  void createWebhook() {
    setRole("admin");
    webhook =
        path
            + "/outgoing-webhooks/"
            + creator.post(path + "/outgoing-webhooks", Map.of("url", URL)).text("listener_id");
  }

  private void setRole(String role) {
    assertThat(owner.put(membership, Map.of("role", role)).status()).isEqualTo(204);
  }

  private JsonNode state() {
    return owner.get(path + "/outgoing-webhooks").json().at("/listeners/0");
  }

  private JsonNode lastAudited(String action) {
    return api.admin().get("/admin/audit?limit=1&action=" + action).json().at("/entries/0");
  }

  @Test
  void shouldExplainWhyAUrlWithCredentialsIsRejected() {
    TestResponse response =
        owner.post(path + "/outgoing-webhooks", Map.of("url", "https://user:secret@127.0.0.1/"));

    assertThat(response.status()).isEqualTo(422);
    assertThat(response.text("detail")).contains("username or password").doesNotContain("secret");
  }

  enum Loss {
    LEAVES,
    IS_REMOVED,
    IS_DEMOTED,
    BECOMES_GUEST,
    IS_DEACTIVATED,
    IS_DELETED
  }

  @ParameterizedTest
  @EnumSource
  void shouldPauseUntilAnAdminConfirms(Loss loss) {
    assertThat(state().has("paused")).isFalse();

    TestResponse lost =
        switch (loss) {
          case LEAVES -> creator.post(path + "/leave");
          case IS_REMOVED -> owner.delete(membership);
          case IS_DEMOTED -> owner.put(membership, Map.of("role", "member"));
          case IS_DEACTIVATED -> api.admin().patch(account, Map.of("deactivated", true));
          case BECOMES_GUEST -> api.admin().patch(account, Map.of("guest", true));
          case IS_DELETED -> api.admin().delete(account);
        };
    assertThat(lost.status()).as(lost.body()).isIn(200, 204);
    if (loss != Loss.IS_DELETED) {
      api.admin().patch(account, Map.of("deactivated", false, "guest", false));
      setRole("admin");
    }
    assertThat(state().path("paused").asText()).isEqualTo("owner_lost_access");

    assertThat(member.post(webhook + "/confirm").status()).isEqualTo(403);
    assertThat(owner.post(webhook + "/confirm").status()).isEqualTo(204);
    assertThat(state().has("paused")).isFalse();
    assertThat(state().get("user_id").asText()).isEqualTo(owner.id());
    assertThat(lastAudited("listener_confirmed").toString())
        .contains(owner.id(), room.toString(), URL);
  }

  @Test
  void shouldStayActiveWhileItsOwnerIsAnAdmin() {
    RoomId other = api.createGroup(creator);
    creator.post("/rooms/" + other + "/leave");
    setRole("owner");
    creator.put(path + "/members/" + owner.id(), Map.of("role", "owner"));

    assertThat(state().has("paused")).isFalse();
  }

  @Test
  void shouldTransferOwnershipToConfirmingAdmin() {
    assertThat(owner.post(webhook + "/confirm").status()).isEqualTo(204);
    setRole("member");
    assertThat(state().has("paused")).isFalse();

    owner.post(path + "/leave");
    assertThat(member.get(path + "/integrations").json().at("/outgoing_webhooks/0/paused").asText())
        .isEqualTo("owner_lost_access");
  }

  @Test
  void shouldNotBeConfirmedThroughAnotherRoom() {
    String elsewhere = webhook.replace(path, "/rooms/" + api.createGroup(member));

    assertThat(member.post(elsewhere + "/confirm").status()).isEqualTo(404);
  }

  @Test
  void shouldBeVisibleToMembersWithoutItsUrl() {
    TestResponse seen = member.get(path + "/integrations");

    assertThat(seen.json().at("/outgoing_webhooks/0").fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder("listener_id", "user_id", "created_at");
    assertThat(api.createUser().get(path + "/integrations").status()).isEqualTo(404);
  }

  @Test
  void shouldAuditCreationAndDeletion() {
    owner.delete(webhook);

    assertThat(lastAudited("listener_added").toString()).contains(creator.id(), URL);
    assertThat(lastAudited("listener_removed").toString()).contains(owner.id(), URL);
  }
}
