package io.kodama.core.store.postgres;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.ChangePage;
import io.kodama.core.store.ListedMessage;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.MessageSelection;
import io.kodama.core.store.MessageSize;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.feature.compliance.DataExportStore;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.feature.compliance.RetentionStore.ExpiryResult;
import io.kodama.feature.mentions.MentionStore;
import io.kodama.feature.users.UserErasure;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.KeysetPagination;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Slice;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Contract for reading more messages than fit into the {@link ReadBudget}. */
public abstract class LargeMessagesContractTest {
  private static final int COUNT = 12;
  private static final int LIMIT = 200;
  private static final List<Long> SEQS = LongStream.rangeClosed(1, COUNT).boxed().toList();
  private static final String SOURCE = "{\"text\":\"" + "s".repeat(100_000) + "\"}";

  private UserId author;
  private UserId reader;
  private RoomId room;

  protected abstract StoreFixture stores();

  @BeforeEach
  void appendMessages() {
    author = stores().user();
    reader = stores().user();
    room = stores().group(List.of(author, reader));
    // Each of these characters has six bytes in JSON.
    String content = "@user" + reader + " " + "\1".repeat(32_000);
    stores()
        .messages()
        .append(
            SEQS.stream()
                .map(
                    _ ->
                        new DraftBuilder(room, author, content, NOW)
                            .extras(MessageExtras.NONE.withSource(SOURCE))
                            .build())
                .toList());
  }

  private void changeAll(Change change) {
    stores()
        .changes()
        .apply(
            SEQS.stream()
                .map(seq -> new ChangeRequest(room, seq, author, change, false, Instant.EPOCH, NOW))
                .toList());
  }

  /** Follows the cursors, and checks that the pages fit and contain each message once. */
  private static void assertPages(
      List<Long> seqs, @Nullable String source, Function<@Nullable String, Slice<Message>> pages) {
    List<Message> all = new ArrayList<>();
    String cursor = null;
    do {
      Slice<Message> page = pages.apply(cursor);
      assertThat(page.items().stream().mapToInt(MessageSize::of).sum())
          .isLessThanOrEqualTo(ReadBudget.PAGE_BYTES);
      all.addAll(page.items());
      cursor = page.nextCursor();
    } while (cursor != null);
    assertThat(all).extracting(Message::seq).isEqualTo(seqs);
    assertThat(all)
        .extracting(message -> Objects.equals(message.extras().source(), source))
        .containsOnly(true);
  }

  private static long after(@Nullable String cursor) {
    return cursor == null ? 0 : Long.parseLong(cursor);
  }

  private static Slice<Message> slice(List<Message> messages, boolean hasMore) {
    return new Slice<>(messages, hasMore ? Long.toString(messages.getLast().seq()) : null);
  }

  @Test
  void shouldReturnEachMessageOnceAndKeepItsSourceAcrossChanges() {
    changeAll(new Change.React("ok", true));
    MessageStore messages = stores().messages();

    assertPages(
        SEQS,
        null,
        cursor -> {
          MessagePage page =
              messages.readPage(room, new PageRange.After(after(cursor)), LIMIT, RoomHead.START);
          return slice(page.messages(), page.hasMore());
        });
    assertPages(
        SEQS.reversed(),
        SOURCE,
        cursor -> {
          PageRange range = new PageRange.Before(KeysetPagination.upperBound(cursor));
          MessagePage page =
              messages.readPage(
                  room,
                  new MessageSelection.InRoom(),
                  range,
                  LIMIT,
                  RoomHead.START,
                  MessageFields.ALL);
          return slice(page.messages().reversed(), page.hasMore());
        });
    assertPages(
        SEQS,
        SOURCE,
        cursor -> {
          List<Message> range = messages.readRange(room, after(cursor) + 1, Long.MAX_VALUE, LIMIT);
          return slice(range, !range.isEmpty());
        });
    assertPages(
        SEQS,
        null,
        cursor -> {
          ChangePage page = stores().changes.listChangesAfter(room, after(cursor), 0, LIMIT);
          return new Slice<>(page.messages(), page.hasMore() ? Long.toString(page.rev()) : null);
        });
    assertPages(
        SEQS.reversed(),
        null,
        cursor -> {
          var page = new MentionStore(stores().database).list(reader, cursor, LIMIT);
          return new Slice<>(
              page.items().stream().map(ListedMessage::message).toList(), page.nextCursor());
        });
    assertPages(
        SEQS,
        SOURCE,
        cursor -> {
          var chunk =
              new DataExportStore(stores().database)
                  .listMessages(stores().rooms.find(room).orElseThrow(), null, after(cursor));
          return new Slice<>(chunk.items(), Objects.toString(chunk.next(), null));
        });
  }

  @Test
  void shouldExpireAllMessagesInSmallerBatches() {
    var retention = new PostgresRetentionStore(stores().database);
    MessageStore messages = stores().messages();
    int batches = 1;
    while (retention.expire(room, 1, NOW.plus(Duration.ofDays(2))) == ExpiryResult.MORE) {
      batches++;
    }

    assertThat(batches).isGreaterThan(1);
    assertThat(messages.readRange(room, 1, COUNT, LIMIT))
        .extracting(Message::isDeleted)
        .hasSize(COUNT)
        .containsOnly(true);
  }

  @Test
  void shouldDeleteAllMessagesOfAUser() {
    MessageStore messages = stores().messages();

    new UserErasure(stores().database).deleteMessages(author, NOW);

    assertThat(messages.readRange(room, 1, COUNT, LIMIT))
        .extracting(Message::isDeleted)
        .hasSize(COUNT)
        .containsOnly(true);
  }
}
