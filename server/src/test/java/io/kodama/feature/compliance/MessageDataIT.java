package io.kodama.feature.compliance;

import static io.kodama.app.api.Marketplace.assertManaged;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.Marketplace;
import io.kodama.app.api.TestResponse;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.MessageChangeStore.RejectionReason;
import io.kodama.core.store.Right;
import io.kodama.model.RoomId;
import io.kodama.platform.version.Release;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the backend's replacement of a message's data, and what becomes of the old value. */
class MessageDataIT {
  private static final Map<String, String> OFFERED = Map.of("state", "zqxofferedk");
  private static final Map<String, String> BOOKED = Map.of("state", "zqxbookedk");

  private final ApiFixture api = ApiFixture.shared();
  private final Marketplace shop = new Marketplace(api);
  private final ApiUser staff = api.createUser();
  private final ApiUser patient = shop.createUser();
  private final RoomId room = shop.createRoom(api.newUsername(), staff, patient);
  private final String messages = "/rooms/" + room + "/messages";
  private final String card = messages + "/1";

  @BeforeEach
  void sendCard() {
    Map<String, Object> message = new HashMap<>(ApiFixture.newMessage("Tuesday"));
    message.putAll(Map.of("message_type", "clinic.offer", "data", OFFERED));
    shop.callAs(staff, "POST", messages, message);
  }

  private TestResponse replace(ApiUser member, Map<String, ?> body) {
    return shop.callAs(member, "PATCH", card, body);
  }

  @Test
  void shouldReplaceDataForAllReadersWithoutAnEdit() {
    assertThat(patient.get(messages).body()).contains("zqxofferedk");

    replace(patient, Map.of("data", BOOKED));
    JsonNode repeated = replace(patient, Map.of("data", BOOKED, "content", "Tuesday")).json();

    assertThat(repeated.path("rev").asInt()).isEqualTo(1);
    assertThat(api.deliveries.signalsOf(room))
        .hasAtLeastOneElementOfType(RoomSignal.MessagesChanged.class);
    assertThat(List.of(messages, "/rooms/" + room, "/rooms/" + room + "/changes?after_rev=0"))
        .allSatisfy(
            path ->
                assertThat(patient.get(path).body())
                    .contains("zqxbookedk", "Tuesday")
                    .doesNotContain("zqxofferedk", "edited_at"));
    assertThat(replace(patient, Map.of("data", Map.of())).json().has("data")).isFalse();
  }

  @Test
  void shouldChangeTextAndDataTogetherOrNotAtAll() {
    Map<String, Object> both = Map.of("data", BOOKED, "content", "Booked");

    assertThat(replace(patient, both).status()).isEqualTo(403);
    assertThat(patient.get(card).body()).contains("zqxofferedk");
    assertThat(replace(staff, both).body())
        .contains("zqxbookedk", "Booked", "edited_at", "\"rev\":1");
  }

  @Test
  void shouldRejectAStaleRevisionAndADeletedMessage() {
    assertThat(replace(staff, Map.of("data", BOOKED, "rev", 0)).status()).isEqualTo(200);
    assertThat(replace(staff, Map.of("data", OFFERED, "rev", 0)).code()).isEqualTo("changed");

    staff.delete(card);
    assertThat(replace(staff, Map.of("data", BOOKED)).code()).isEqualTo("deleted");
  }

  @Test
  void shouldLetNoOtherCallerChangeData() {
    String relay = api.createApiKey(api.newUsername(), Right.READ, Right.WRITE);

    assertManaged(
        staff.patch(card, Map.of("data", BOOKED)),
        staff.patch(card, Map.of("data", Map.of(), "content", "Booked")),
        patient.patch(card, Map.of("data", BOOKED)),
        shop.callAs(relay, staff, "PATCH", card, Map.of("data", BOOKED)));
    assertThat(staff.patch(card, Map.of("data", OFFERED, "content", "Monday")).body())
        .contains("zqxofferedk", "Monday");
  }

  @Test
  void shouldApplyTheEditWindowOnlyToTheText() {
    Instant now = ApiFixture.now();
    Function<String, Outcome> afterWindow =
        content ->
            api.stores()
                .changes()
                .apply(
                    List.of(
                        new ChangeRequest(
                            room,
                            1,
                            staff.userId(),
                            new Change.ReplaceData(null, content, null),
                            false,
                            now.plusSeconds(1),
                            now)))
                .getFirst();

    assertThat(afterWindow.apply("Booked"))
        .isEqualTo(new Outcome.Rejected(RejectionReason.TOO_LATE));
    assertThat(afterWindow.apply("Tuesday")).isInstanceOf(Outcome.Done.class);
  }

  @Test
  void shouldKeepTheOldDataOnlyInHoldsAndReports() {
    patient.post(card + "/report", Map.of("reason", "Wrong"));
    String hold =
        "/admin/holds/"
            + api.admin()
                .post("/admin/holds", Map.of("room_id", room.toString(), "reason", "Case"))
                .text("hold_id");
    try {
      replace(staff, Map.of("data", BOOKED));

      assertThat(DownloadedArchive.download(api.admin(), hold + "/archive").json("earlier.json"))
          .asString()
          .contains("zqxofferedk");
      assertThat(api.admin().get("/admin/reports").body()).contains("zqxofferedk");
      assertThat(DownloadedArchive.download(staff, "/users/me/archive").json("messages.json"))
          .asString()
          .contains("zqxbookedk")
          .doesNotContain("zqxofferedk");
    } finally {
      api.admin().delete(hold);
    }
  }

  @Test
  void shouldRejectOnlyNewDataDuringARollingUpgrade() {
    api.database.versions().setOldest(Release.PREVIOUS);
    try {
      assertThat(replace(staff, Map.of("data", BOOKED)).text("reason")).isEqualTo("upgrading");
      assertThat(replace(staff, Map.of("data", OFFERED, "content", "Monday")).status())
          .isEqualTo(200);
    } finally {
      api.database.versions().setOldest(Release.CURRENT);
    }
  }
}
