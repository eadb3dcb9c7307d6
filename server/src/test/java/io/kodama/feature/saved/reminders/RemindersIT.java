package io.kodama.feature.saved.reminders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.delivery.memory.MemoryDelivery;
import io.kodama.core.protocol.Timestamps;
import io.kodama.core.rules.SendingRuleStore;
import io.kodama.core.rules.SendingRules;
import io.kodama.model.RoomId;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.TestJobs;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RemindersIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final RoomId room = api.createGroup(ann);
  private final String later = Timestamps.format(Instant.now().plusSeconds(3_600));

  private String save(int seq, Map<String, String> body) {
    ApiFixture.sendMessages(ann, room, 1);
    String path = "/saved/" + api.messages.readRange(room, seq, seq, 1).getFirst().messageId();
    assertThat(ann.put(path, body).status()).isEqualTo(204);
    return path;
  }

  private JsonNode firstSaved() {
    return ann.get("/saved").json().at("/messages/0");
  }

  private PooledQuery sql(String text) {
    return api.database.query(Sql.parse(text)).set("room_id", room);
  }

  @Test
  void shouldSetKeepAndRemoveAReminder() {
    String path = save(1, Map.of("remind_at", later));
    assertThat(ann.put(path, Map.of()).status()).isEqualTo(204);
    assertThat(ann.put(path, Map.of("remind_at", "2020-01-01T00:00:00Z")).status()).isEqualTo(422);
    assertThat(firstSaved().path("remind_at").asText()).isEqualTo(later);

    ann.put(path, Map.of("remind_at", ""));
    assertThat(firstSaved().has("remind_at")).isFalse();
  }

  @Test
  void shouldRestoreARemovedEntryWithItsDueReminderAndPosition() {
    save(1, Map.of());
    String path = save(2, Map.of());
    save(3, Map.of());
    sql("UPDATE saved_messages SET reminded_at = '2020-01-01Z' WHERE room_id = :room_id AND seq = 2")
        .update();
    JsonNode before = ann.get("/saved").json();
    JsonNode entry = before.at("/messages/1");
    String remindedAt = entry.get("reminded_at").asText();
    ann.delete(path);

    assertThat(ann.put(path, Map.of("reminded_at", remindedAt)).status()).isEqualTo(422);
    var restored = Map.of("reminded_at", remindedAt, "position", entry.get("position").asLong());
    assertThat(ann.put(path, restored).status()).isEqualTo(204);
    assertThat(ann.get("/saved").json()).isEqualTo(before);

    ann.put(path, Map.of("remind_at", later));
    ann.put(path, restored);
    assertThat(ann.get("/saved").json()).as("after a snooze").isEqualTo(before);
  }

  @Test
  void shouldSaveAtTheTopIfThePositionIsInUseOrWasNeverAssigned() {
    save(1, Map.of());
    long inUse = firstSaved().get("position").asLong();
    String path = save(2, Map.of());

    for (long position : List.of(inUse, Long.MAX_VALUE - 1, -1L)) {
      ann.delete(path);
      assertThat(ann.put(path, Map.of("position", position)).status()).isEqualTo(204);
      assertThat(firstSaved().get("seq").asInt()).isEqualTo(2);
      assertThat(firstSaved().get("position").asLong()).isNotEqualTo(position);
    }
  }

  @Test
  void shouldQueueOnePushAndKeepTheMessageSaved() {
    assertThat(
            ann.put(
                    "/devices/phone/push",
                    Map.of("kind", "fcm", "subscription", Map.of("token", "r" + ann.id())))
                .status())
        .isEqualTo(204);
    String path = save(1, Map.of("remind_at", later));
    save(2, Map.of("remind_at", later));
    save(3, Map.of("remind_at", later));
    sql("UPDATE saved_messages SET remind_at = now() - seq * interval '1 ms' WHERE room_id = :room_id AND seq <> 2")
        .update();

    // Other tests share the database, and can leave due reminders.
    sql("UPDATE saved_messages SET remind_at = NULL WHERE room_id <> :room_id AND remind_at <= now()")
        .update();

    List<Duration> delays = new ArrayList<>();
    try (MemoryDelivery delivery = new MemoryDelivery("reminders")) {
      delivery.open(api.deliveries);
      SendingRules rules = new SendingRules(new SendingRuleStore(api.database));
      Reminders reminders =
          new Reminders(
              api.database,
              new RoomChangePublisher(delivery, rules),
              TestJobs.skipping(key -> key.contains("/3 ")),
              InstantSource.system(),
              delays::add);
      reminders.runOnce();
      reminders.runOnce();
      await()
          .until(
              () ->
                  api.deliveries
                      .stateChangesOf(ann.userId())
                      .contains(new StateChange(ann.userId(), StateChange.Topic.REMINDERS, null)));
    }

    List<Long> pushed =
        sql("DELETE FROM direct_pushes WHERE room_id = :room_id RETURNING seq")
            .all(row -> row.getLong(1));
    assertThat(pushed).containsExactly(1L);
    assertThat(delays).as("a skipped reminder is shown without a push").hasSize(2);
    assertThat(firstSaved().has("remind_at")).isFalse();
    assertThat(firstSaved().has("reminded_at")).isTrue();
    ann.put(path, Map.of("remind_at", ""));
    assertThat(firstSaved().has("reminded_at")).isFalse();
  }
}
