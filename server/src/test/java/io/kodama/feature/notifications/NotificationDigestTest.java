package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.notifications.store.AuthorBlocks;
import io.kodama.feature.notifications.store.PendingNotificationStore.Member;
import io.kodama.feature.notifications.store.PendingNotificationStore.ThreadKey;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.NotificationLevel;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class NotificationDigestTest {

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

  private static Member ann(NotificationLevel notify) {
    return new Member("ann", notify, 0, NOON, Set.of());
  }

  private static final List<Message> MESSAGES =
      List.of(
          message(4, ANN, "mine"),
          message(3, BOB, "lunch?"),
          message(2, BOB, "@Ann: look"),
          message(1, BOB, "hello"));

  private static final MessageAddressees MENTIONED =
      new MessageAddressees(
          new ResolvedMentions(Map.of(new MessageId(2), Set.of("ann"))),
          new ThreadFollowers(Map.of(new ThreadKey(new RoomId(5), 1), Map.of(ANN, 5L))),
          AuthorBlocks.NONE);

  @Test
  void shouldIncludeOnlyUnreadMessagesOfOthers() {
    NotificationDigest digest =
        NotificationDigest.of(MESSAGES, ANN, ann(NotificationLevel.ALL), 1, NOON, MENTIONED)
            .orElseThrow();

    assertThat(digest.newest().seq()).isEqualTo(3);
    assertThat(digest.count()).isEqualTo(2);
    assertThat(digest.since()).isEqualTo(NOON.plusSeconds(2));
    assertThat(NotificationDigest.of(MESSAGES, ANN, ann(NotificationLevel.ALL), 3, NOON, MENTIONED))
        .isEmpty();
    assertThat(
            NotificationDigest.of(MESSAGES, ANN, ann(NotificationLevel.NONE), 0, NOON, MENTIONED))
        .isEmpty();
  }

  @Test
  void shouldIncludeOnlyMentionsAtMentionsLevel() {
    NotificationDigest digest =
        NotificationDigest.of(MESSAGES, ANN, ann(NotificationLevel.MENTIONS), 0, NOON, MENTIONED)
            .orElseThrow();

    assertThat(digest.newest().seq()).isEqualTo(2);
    assertThat(digest.count()).isEqualTo(1);
  }

  @Test
  void shouldIncludeUnreadRepliesOnlyForThreadFollowers() {
    UserId eve = new UserId(3);
    List<Message> replies = List.of(reply(6), reply(5));

    for (NotificationLevel level : List.of(NotificationLevel.ALL, NotificationLevel.MENTIONS)) {
      NotificationDigest digest =
          NotificationDigest.of(replies, ANN, ann(level), 0, NOON, MENTIONED).orElseThrow();
      assertThat(digest.newest().seq()).isEqualTo(6);
      assertThat(digest.count()).isEqualTo(1);
      assertThat(NotificationDigest.of(replies, eve, ann(level), 0, NOON, MENTIONED)).isEmpty();
    }
  }

  private static Message reply(long seq) {
    return message(seq, BOB, "an answer").with(new Placement(null, 1L, false, false), List.of());
  }

  @Test
  void shouldExcludeOldMessagesAndThoseBeforeJoining() {
    assertThat(
            NotificationDigest.of(
                MESSAGES, ANN, ann(NotificationLevel.ALL), 0, NOON.plusSeconds(4), MENTIONED))
        .isEmpty();
    Member late = new Member("ann", NotificationLevel.ALL, 0, NOON.plusSeconds(3), Set.of());
    assertThat(NotificationDigest.of(MESSAGES, ANN, late, 0, NOON, MENTIONED).orElseThrow().count())
        .isEqualTo(1);
  }
}
