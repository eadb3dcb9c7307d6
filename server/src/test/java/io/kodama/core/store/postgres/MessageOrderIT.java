package io.kodama.core.store.postgres;

import static io.kodama.core.store.postgres.StoreFixture.draft;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.AppendOutcome;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests exactly-once storage, a single order and gapless cursors, with many concurrent writers and
 * readers of the same rooms.
 */
class MessageOrderIT {

  private static final int APPENDERS = 8;
  private static final int BATCHES = 80;
  private static StoreFixture store;

  @BeforeAll
  static void open() {
    store = new StoreFixture();
  }

  @AfterAll
  static void close() {
    store.close();
  }

  @Test
  void shouldKeepOneGaplessOrderUnderConcurrentDuplicates() throws Exception {
    UserId ann = store.user();
    List<RoomId> rooms = IntStream.range(0, 5).mapToObj(i -> store.group(List.of(ann))).toList();
    // Few enough that most drafts are sent by several appenders at the same moment.
    List<Draft> drafts =
        IntStream.range(0, 600)
            .mapToObj(i -> draft(rooms.get(i % rooms.size()), ann, UUID.randomUUID(), "m" + i))
            .toList();
    Map<UUID, Message> seen = new ConcurrentHashMap<>();
    AtomicBoolean writing = new AtomicBoolean(true);

    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> appenders = new ArrayList<>();
      List<Future<Long>> readers = new ArrayList<>();
      for (int i = 0; i < APPENDERS; i++) {
        Random random = new Random(i);
        appenders.add(threads.submit(() -> appendAtRandom(drafts, random, seen)));
      }
      for (RoomId room : rooms) {
        readers.add(threads.submit(() -> readForward(room, writing)));
      }
      for (Future<?> appender : appenders) {
        appender.get();
      }
      writing.set(false);
      for (int i = 0; i < rooms.size(); i++) {
        assertThat(store.messages.findHeads(List.of(rooms.get(i))))
            .containsEntry(rooms.get(i), new RoomHead(readers.get(i).get(), 0));
      }
    }

    Map<UUID, Message> history = new HashMap<>();
    for (RoomId room : rooms) {
      List<Message> all =
          store.messages.readPage(room, new PageRange.After(0), 10_000, RoomHead.START).messages();
      assertThat(all.stream().map(Message::seq))
          .containsExactlyElementsOf(LongStream.rangeClosed(1, all.size()).boxed().toList());
      all.forEach(message -> assertThat(history.put(message.clientId(), message)).isNull());
    }
    assertThat(history).isEqualTo(seen);
  }

  /** Checks that every appender gets the same message for the same draft. */
  private static void appendAtRandom(List<Draft> drafts, Random random, Map<UUID, Message> seen) {
    for (int i = 0; i < BATCHES; i++) {
      int size = random.nextBoolean() ? 1 : 25; // a single draft has its own statement
      List<Draft> batch = random.ints(size, 0, drafts.size()).mapToObj(drafts::get).toList();
      for (AppendOutcome outcome : store.messages.append(batch)) {
        Message message =
            switch (outcome) {
              case AppendOutcome.Stored(Message stored, _, _) -> stored;
              case AppendOutcome.Duplicate(Message existing, _) -> existing;
              case AppendOutcome.NotMember rejected -> throw new AssertionError(rejected);
            };
        Message before = seen.putIfAbsent(message.clientId(), message);
        assertThat(before == null || before.equals(message)).isTrue();
      }
    }
  }

  /** Reads forward from the last seq, failing on any gap, and returns the final seq. */
  private static long readForward(RoomId room, AtomicBoolean writing) {
    long cursor = 0;
    boolean last = false;
    while (true) {
      for (Message message :
          store
              .messages
              .readPage(room, new PageRange.After(cursor), 7, RoomHead.START)
              .messages()) {
        assertThat(message.seq()).isEqualTo(cursor + 1);
        cursor = message.seq();
      }
      if (last
          && store
              .messages
              .readPage(room, new PageRange.After(cursor), 1, RoomHead.START)
              .messages()
              .isEmpty()) {
        return cursor;
      }
      last = !writing.get();
    }
  }
}
