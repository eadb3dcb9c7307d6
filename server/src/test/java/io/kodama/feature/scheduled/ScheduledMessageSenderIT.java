package io.kodama.feature.scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.app.api.ApiUser;
import io.kodama.core.ingest.Receipt;
import io.kodama.model.DraftRejection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the sending of scheduled messages with races, crashes and lost rights. */
class ScheduledMessageSenderIT {

  private final ScheduledFixture fixture = new ScheduledFixture();
  private final ApiUser ann = fixture.ann;
  private final String path = fixture.schedule("first");

  /** Runs an action after the sender has read the message and before it saves the draft. */
  private void sendInterruptedBy(Runnable action) {
    AtomicBoolean done = new AtomicBoolean();
    fixture.makeDue();
    fixture.runSender(
        () -> {
          if (!done.getAndSet(true)) {
            action.run();
          }
          return Instant.now();
        });
  }

  private void setRoom(String field, Object value) {
    assertThat(fixture.owner.patch("/rooms/" + fixture.room, Map.of(field, value)).status())
        .isEqualTo(200);
  }

  @Test
  void shouldEditAndSendATaskWhoseAssigneeHasLeft() {
    Map<String, ?> task = Map.of("kind", "task", "assignee_ids", List.of(fixture.owner.id()));
    String path = fixture.schedule(Map.of("request", task));
    fixture.api.updateUser(fixture.owner, "deactivated", true);

    assertThat(fixture.ann.post("/scheduled", fixture.body(Map.of("request", task))).text("detail"))
        .startsWith("request.assignee_ids ");
    assertThat(fixture.ann.patch(path, Map.of("content", "edited")).status()).isEqualTo(200);
    fixture.sendAll();

    assertThat(fixture.ann.get("/requests").fieldValues("awaited", "content"))
        .containsExactly("edited");
  }

  @Test
  void shouldNotSendEarlyWhenTheProcessClockIsAhead() {
    fixture.runSender(InstantSource.offset(InstantSource.system(), Duration.ofDays(1)));
    assertThat(fixture.history()).isEmpty();
  }

  @Test
  void shouldNotSendAMessageCancelledDuringItsChecks() {
    sendInterruptedBy(() -> assertThat(ann.delete(path).status()).isEqualTo(204));
    assertThat(fixture.history()).isEmpty();
  }

  @Test
  void shouldSendTheTextOfAnEditDuringItsChecks() {
    sendInterruptedBy(() -> ann.patch(path, Map.of("content", "edited")));
    fixture.sendAll();
    assertThat(fixture.history()).containsExactly("edited");
  }

  @Test
  void shouldSendOnceWhenAnotherProcessOvertakes() {
    sendInterruptedBy(fixture::sendAll);
    assertThat(fixture.history()).containsExactly("first");
    assertThat(fixture.notified).containsExactly(ann.userId());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldSendOnceAfterACrashEvenIfRightsChanged(boolean appended) {
    fixture.log =
        draft -> {
          if (appended) {
            fixture.store(draft);
          }
          throw new IllegalStateException("crash");
        };
    assertThatThrownBy(fixture::sendAll).hasMessage("crash");
    assertThat(ann.delete(path).code()).isEqualTo("sent");
    setRoom("posts_from", "admins");

    fixture.log = fixture::store;
    fixture.sendAll();

    assertThat(fixture.history()).containsExactly("first");
    assertThat(fixture.listed("state")).isEmpty();
  }

  @Test
  void shouldKeepOrderWhenTheLogIsBusy() {
    fixture.schedule("second");
    fixture.log =
        _ -> {
          fixture.log = fixture::store;
          return new Receipt.Busy(Duration.ZERO);
        };
    fixture.sendAll();
    fixture.sendAll();
    assertThat(fixture.history()).containsExactly("first", "second");
  }

  @Test
  void shouldStayEditableWhileTheLogIsDown() {
    fixture.ready = false;
    fixture.sendAll();
    assertThat(fixture.listed("state")).containsExactly("waiting");
  }

  @Test
  void shouldFailWithoutTheRightToPostAndRetryAfterAnEdit() {
    setRoom("posts_from", "admins");
    fixture.sendAll();
    assertThat(fixture.listed("reason")).containsExactly("not_allowed");

    assertThat(ann.patch(path, Map.of("content", "again")).text("state")).isEqualTo("waiting");
    setRoom("posts_from", "members");
    fixture.sendAll();
    assertThat(fixture.history()).containsExactly("again");

    fixture.sendAll();
    assertThat(fixture.metrics.scrape())
        .contains(
            "kodama_scheduled_messages_total{outcome=\"failed\"} 1",
            "kodama_scheduled_messages_total{outcome=\"sent\"} 1",
            "kodama_scheduled_delay_seconds_count 1");
  }

  @Test
  void shouldApplySlowModeOnlyWhenSending() {
    setRoom("slow_mode_s", 3_600);
    fixture.schedule("second");
    fixture.schedule("third");
    fixture.sendAll();
    assertThat(fixture.history()).containsExactly("first");
    assertThat(fixture.listed("reason")).containsExactly("rate_limited", "rate_limited");
  }

  @Test
  void shouldFailForADeactivatedSender() {
    fixture.api.updateUser(ann, "deactivated", true);
    fixture.sendAll();
    assertThat(new ScheduledMessageStore(fixture.api.database).list(ann.userId(), null, 1).items())
        .extracting(ScheduledMessage::reason)
        .containsExactly("deactivated");
  }

  @Test
  void shouldNotSendAMessagePostponedDuringItsChecks() {
    sendInterruptedBy(
        () ->
            assertThat(ann.patch(path, Map.of("send_at", fixture.later)).status()).isEqualTo(200));
    assertThat(fixture.history()).isEmpty();
    assertThat(fixture.listed("state")).containsExactly("waiting");
  }

  @Test
  void shouldFailForASenderWhoHasLeft() {
    removeMembers();
    fixture.sendAll();
    assertThat(fixture.history()).isEmpty();
    assertThat(fixture.listed("reason")).containsExactly("not_found");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldSendAMessageAcceptedDuringTheSendersRemoval(boolean embedded) {
    fixture.log =
        draft -> {
          removeMembers();
          Receipt durable = fixture.store(draft);
          return embedded ? new Receipt.Refused(DraftRejection.NOT_MEMBER) : durable;
        };
    fixture.sendAll();
    fixture.log = fixture::store;
    fixture.sendAll();
    assertThat(fixture.history()).containsExactly("first");
    assertThat(fixture.listed("state")).isEmpty();
  }

  @Test
  void shouldNotFailWhileADraftIsQueued() {
    fixture.log = _ -> new Receipt.Durable();
    fixture.sendAll();
    removeMembers();
    fixture.execute("UPDATE scheduled_messages SET appends = 60 WHERE room_id = :room_id");
    fixture.sendAll();
    assertThat(fixture.listed("state")).isEmpty();
    assertThat(ann.delete(path).code()).isEqualTo("sent");

    fixture.log = fixture::store;
    fixture.sendAll();
    assertThat(fixture.history()).containsExactly("first");
  }

  @Test
  void shouldFailWhenTheDatabaseCannotStoreTheDraft() {
    fixture.log = _ -> new Receipt.Refused(DraftRejection.UNSTORABLE);
    fixture.sendAll();
    assertThat(fixture.listed("reason")).containsExactly("invalid");
  }

  @Test
  void shouldEraseTheMessagesOfADeletedAccount() {
    assertThat(fixture.api.admin().delete("/admin/users/" + ann.id() + "?messages=keep").status())
        .isEqualTo(204);
    fixture.sendAll();
    assertThat(fixture.history()).isEmpty();
    assertThat(new ScheduledMessageStore(fixture.api.database).list(ann.userId(), null, 1).items())
        .isEmpty();
  }

  /** Removes all members, as a server whose clock is behind would. */
  private void removeMembers() {
    fixture.execute(
        "UPDATE room_members SET left_at = now() - interval '1 hour' WHERE room_id = :room_id");
  }
}
