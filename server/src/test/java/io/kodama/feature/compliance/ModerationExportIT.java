package io.kodama.feature.compliance;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.model.RoomId;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ModerationExportIT {
  private final ApiFixture api = ApiFixture.shared();

  @Test
  void shouldExportOwnBlocksReportsAndBansOnly() {
    ApiUser owner = api.createUser();
    ApiUser ann = api.createUser();
    RoomId room = api.createGroup(owner, ann);
    ApiFixture.sendMessages(owner, room, 1);
    ann.post("/rooms/" + room + "/messages/1/report", Map.of("reason", "rude"));
    ann.put("/blocks/" + owner.id(), Map.of());
    owner.put("/rooms/" + room + "/bans/" + ann.id(), Map.of());

    assertThat(DownloadedArchive.download(ann, "/users/me/archive").files().get("moderation.json"))
        .asString()
        .contains("rude", owner.id(), "banned_at");
    assertThat(DownloadedArchive.download(owner, "/users/me/archive").files())
        .doesNotContainKey("moderation.json");
  }
}
