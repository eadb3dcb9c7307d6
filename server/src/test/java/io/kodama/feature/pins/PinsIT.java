package io.kodama.feature.pins;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PinsIT {
  private final ApiFixture api = ApiFixture.shared();
  private final List<ApiUser> users = api.createUsers(2);
  private final ApiUser ann = users.get(0);
  private final ApiUser bob = users.get(1);
  private RoomId room = new RoomId(1);

  @BeforeEach
  void sendThreeMessages() {
    room = api.createGroup(ann, bob);
    ApiFixture.sendMessages(bob, room, 3);
  }

  private String messagePath(int seq) {
    return "/rooms/" + room + "/messages/" + seq;
  }

  @Test
  void shouldLetMembersPinInGroupsAndOnlyAdminsInChannels() {
    assertThat(bob.put(messagePath(1) + "/pin", Map.of()).status()).isEqualTo(204);
    ann.put(messagePath(3) + "/pin", Map.of());

    assertThat(ann.get("/rooms/" + room + "/pins").fieldValues("messages", "seq"))
        .containsExactly("3", "1");
    ann.delete(messagePath(3) + "/pin");
    assertThat(ann.get("/rooms/" + room + "/pins").fieldValues("messages", "seq"))
        .containsExactly("1");

    String channel =
        ann.post("/rooms", Map.of("room_type", "channel", "name", "tea")).text("room_id");
    bob.post("/rooms/" + channel + "/join");
    ApiFixture.sendMessages(bob, RoomId.parse(channel).orElseThrow(), 1);
    String pin = "/rooms/" + channel + "/messages/1/pin";
    assertThat(bob.put(pin, Map.of()).status()).isEqualTo(403);
    assertThat(ann.put(pin, Map.of()).status()).isEqualTo(204);
  }
}
