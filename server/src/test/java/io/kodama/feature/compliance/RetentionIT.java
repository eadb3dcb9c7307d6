package io.kodama.feature.compliance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.model.RoomId;
import io.kodama.platform.config.TeamConfig.RoomOverridePolicy;
import io.kodama.platform.config.TeamOverrides;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the retention period of rooms and the permission to change it. */
class RetentionIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ValidatingApiClient ownerManaged =
      api.serve(
          new TeamOverrides(
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.of(365),
              Optional.of(RoomOverridePolicy.OWNERS),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty()));

  @Test
  void shouldLetOwnersSetRoomRetentionWhenAllowed() {
    ApiUser ann = api.registerUser().withClient(ownerManaged);
    ApiUser ben = api.registerUser().withClient(ownerManaged);
    RoomId room = api.createGroup(ann, ben);
    String rule = "/rooms/" + room + "/retention";

    JsonNode chosen = ann.put(rule, Map.of("retention_days", 30)).json();

    assertThat(chosen.get("retention_days").intValue()).isEqualTo(30);
    assertThat(chosen.get("own").booleanValue()).isTrue();
    JsonNode seen = ben.get(rule).json();
    assertThat(seen.get("retention_days").intValue()).isEqualTo(30);
    assertThat(seen.get("may_change").booleanValue()).isFalse();
    assertThat(ben.put(rule, Map.of("retention_days", 1)).status()).isEqualTo(403);

    JsonNode back = ann.delete(rule).json();

    assertThat(back.get("retention_days").intValue()).isEqualTo(365);
    assertThat(back.get("own").booleanValue()).isFalse();
    assertThat(api.admin().get("/admin/audit?action=retention_changed").json().get("entries"))
        .filteredOn(entry -> entry.get("target").textValue().equals(room.toString()))
        .extracting(entry -> entry.get("detail").textValue())
        .containsExactly("as the server's", "days: 30");
  }

  @Test
  void shouldRejectInvalidRetentionDays() {
    RoomId room = api.createGroup(api.admin());
    for (Object wrong : new Object[] {-1, 36_501, "30", 1.5, true}) {
      assertThat(
              api.admin()
                  .put("/rooms/" + room + "/retention", Map.of("retention_days", wrong))
                  .status())
          .as("%s", wrong)
          .isEqualTo(422);
    }
    assertThat(api.admin().put("/rooms/" + room + "/retention", Map.of()).status()).isEqualTo(422);
  }
}
