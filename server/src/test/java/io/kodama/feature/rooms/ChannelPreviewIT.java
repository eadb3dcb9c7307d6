package io.kodama.feature.rooms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChannelPreviewIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser bob = api.createUser();
  private final String name = api.newUsername();
  private final RoomId channel = api.createChannel(name, ann);
  private final String path = "/rooms/" + channel;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/messages?limit=5",
        "/messages?thread_seq=1",
        "/messages/1?",
        "/messages/1/reactions?limit=5",
        "/changes?after_rev=0",
        "/pins?",
        "/files?limit=5"
      })
  void shouldServeOnlyRegularUsersWhoAskWhileChannelIsPublic(String read) {
    ApiFixture.sendMessages(ann, channel, 1);
    ApiUser banned = api.createUser();
    ann.put(path + "/bans/" + banned.id(), Map.of());
    String preview = path + read + (read.endsWith("?") ? "" : "&") + "preview=true";

    assertThat(bob.get(preview).status()).isEqualTo(200);
    assertThat(bob.get(preview).json()).isEqualTo(ann.get(preview).json());
    assertThat(bob.get(preview.replace("true", "false")).status()).isEqualTo(404);
    for (ApiUser excluded : List.of(banned, api.createGuest(), api.createBot("read"))) {
      assertThat(excluded.get(preview).status()).isEqualTo(404);
    }
    makePrivate(ann);
    assertThat(bob.get(preview).status()).isEqualTo(404);
    assertThat(ann.get(preview).status()).isEqualTo(200);
  }

  @Test
  void shouldNeitherListMembersNorAllowWrites() {
    ApiFixture.sendMessages(ann, channel, 1);

    assertThat(bob.get(path + "/messages?preview=true&include=members").status()).isEqualTo(422);
    assertThat(bob.delete(path + "/messages/1?preview=true").status()).isEqualTo(404);
  }

  @Test
  void shouldLinkOnlySentFilesOfPublicChannel() {
    String file = ann.post(path + "/files?name=plan.bin", new byte[] {0, 1, 2}).text("file_id");
    Map<String, Object> request = Map.of("file_ids", List.of(file), "preview", true);
    assertThat(links(bob, request)).isEmpty();
    ann.post(
        path + "/messages",
        Map.of("client_id", UUID.randomUUID(), "content", "Plan", "file_ids", List.of(file)));

    String url = await().until(() -> links(bob, request), urls -> !urls.isEmpty()).getFirst();
    assertThat(api.client.headStatus(url, Map.of())).isEqualTo(200);
    assertThat(bob.get("/files/" + file).status()).isEqualTo(404);
    assertThat(links(bob, Map.of("file_ids", List.of(file)))).isEmpty();
    assertThat(links(api.createGuest(), request)).isEmpty();
    makePrivate(ann);
    assertThat(api.client.headStatus(url, Map.of())).isEqualTo(404);
  }

  @Test
  void shouldLetOnlyOwnerMakeChannelPrivate() {
    ApiUser roomAdmin = api.createUser();
    ann.put(path + "/members/" + roomAdmin.id(), Map.of("role", "admin"));
    assertThat(makePrivate(roomAdmin).status()).isEqualTo(403);

    assertThat(makePrivate(ann).text("room_type")).isEqualTo("group");

    assertThat(makePrivate(ann).text("events_from")).isEqualTo("admins");
    assertThat(bob.get(path).status()).isEqualTo(404);
    assertThat(bob.post(path + "/join").status()).isEqualTo(404);
    assertThat(api.rooms.joinChannel(channel, bob.userId(), ApiFixture.now())).isEmpty();
    assertThat(bob.get("/channels?query=" + name).fieldValues("channels", "name")).isEmpty();
    assertThat(api.admin().get("/admin/audit?action=room_changed&room_id=" + channel).body())
        .contains("room_type", "group");
  }

  private TestResponse makePrivate(ApiUser user) {
    return user.patch(path, Map.of("make_private", true));
  }

  private static List<String> links(ApiUser user, Map<String, Object> request) {
    return user.post("/files/links", request).fieldValues("links", "url");
  }
}
