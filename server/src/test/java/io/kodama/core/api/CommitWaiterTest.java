package io.kodama.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CommitWaiterTest {
  private static final Message MESSAGE =
      new Message(
          new RoomId(1),
          1,
          new MessageId(2),
          new UserId(3),
          new UUID(4, 5),
          "text",
          "hi",
          Instant.EPOCH);

  /** Also the clock. */
  private final AtomicLong queries = new AtomicLong();

  private final CommitWaiter waiter =
      new CommitWaiter(
          _ ->
              switch ((int) queries.incrementAndGet()) {
                case 1 -> List.of();
                case 2 -> throw new IllegalStateException("The database is down");
                default -> List.of(MESSAGE);
              },
          queries::get);

  @Test
  void shouldPollThroughFailuresUntilMessageIsStored() throws InterruptedException {
    assertThat(waiter.await(MessageKey.of(MESSAGE), 100)).contains(MESSAGE);
    assertThat(queries).hasValue(3);
  }

  @Test
  void shouldReturnEmptyIfStoreStillFailsAtDeadline() throws InterruptedException {
    assertThat(waiter.await(MessageKey.of(MESSAGE), 2)).isEmpty();
  }
}
