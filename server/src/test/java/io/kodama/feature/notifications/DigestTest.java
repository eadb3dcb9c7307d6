package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.notifications.store.NoticeStore.Discussion;
import io.kodama.feature.notifications.store.NoticeStore.Member;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.Notify;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DigestTest {

  private static final UserId ANN = new UserId(1);
  private static final UserId BOB = new UserId(2);
  private static final Instant NOON = Instant.parse("2026-05-01T12:00:00Z");

  private static Message message(long seq, UserId writer, String content) {
    return new Message(
        new RoomId(5),
        seq,
        new MessageId(seq),
        writer,
        UUID.randomUUID(),
        "text",
        content,
        NOON.plusSeconds(seq));
  }

  private static Member ann(Notify notify) {
    return new Member("ann", notify, 0, NOON);
  }

  private static final List<Message> MESSAGES =
      List.of(
          message(4, ANN, "mine"),
          message(3, BOB, "lunch?"),
          message(2, BOB, "@Ann: look"),
          message(1, BOB, "hello"));

  private static final Addressed NAMED =
      new Addressed(
          new Named(Map.of(new MessageId(2), Set.of("ann"))),
          new Followed(Map.of(new Discussion(new RoomId(5), 1), Map.of(ANN, 5L))));

  @Test
  void shouldTellOfWhatOthersWroteAndNobodyHasRead() {
    Digest digest = Digest.of(MESSAGES, ANN, ann(Notify.ALL), 1, NOON, NAMED).orElseThrow();

    assertThat(digest.newest().seq()).isEqualTo(3);
    assertThat(digest.count()).isEqualTo(2);
    assertThat(digest.since()).isEqualTo(NOON.plusSeconds(2));
    assertThat(Digest.of(MESSAGES, ANN, ann(Notify.ALL), 3, NOON, NAMED)).isEmpty();
    assertThat(Digest.of(MESSAGES, ANN, ann(Notify.NONE), 0, NOON, NAMED)).isEmpty();
  }

  @Test
  void shouldTellOnlyOfMentionsWhereThatIsWanted() {
    Digest digest = Digest.of(MESSAGES, ANN, ann(Notify.MENTIONS), 0, NOON, NAMED).orElseThrow();

    assertThat(digest.newest().seq()).isEqualTo(2);
    assertThat(digest.count()).isEqualTo(1);
  }

  @Test
  void shouldTellOfAnswersInAThreadWhoeverFollowsItAndHasNotReadThem() {
    UserId eve = new UserId(3);
    List<Message> answers = List.of(answer(6), answer(5));

    for (Notify level : List.of(Notify.ALL, Notify.MENTIONS)) {
      Digest digest = Digest.of(answers, ANN, ann(level), 0, NOON, NAMED).orElseThrow();
      assertThat(digest.newest().seq()).isEqualTo(6);
      assertThat(digest.count()).isEqualTo(1);
      assertThat(Digest.of(answers, eve, ann(level), 0, NOON, NAMED)).isEmpty();
    }
  }

  private static Message answer(long seq) {
    return message(seq, BOB, "an answer").with(new Placement(null, 1L, false, false), List.of());
  }

  @Test
  void shouldNotTellOfWhatIsOldOrWasSaidBeforeOneJoined() {
    assertThat(Digest.of(MESSAGES, ANN, ann(Notify.ALL), 0, NOON.plusSeconds(4), NAMED)).isEmpty();
    Member late = new Member("ann", Notify.ALL, 0, NOON.plusSeconds(3));
    assertThat(Digest.of(MESSAGES, ANN, late, 0, NOON, NAMED).orElseThrow().count()).isEqualTo(1);
  }
}
