package io.kodama.core.api.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.postgres.StoreFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Compares random pages with the store's while a room changes. */
class RecentMessagesIT {
  @Test
  void shouldReturnThePagesOfTheStore() {
    try (StoreFixture fixture = new StoreFixture()) {
      TestRoom room = TestRoom.create(fixture);
      PageLoader.Reader store = PageLoader.readerOf(fixture.messages);
      Thread test = Thread.currentThread();
      AtomicInteger misses = new AtomicInteger();
      RecentMessages recent =
          new RecentMessages(
              (member, selection, range, limit) -> {
                if (Thread.currentThread().equals(test)) {
                  misses.incrementAndGet();
                }
                return store.read(member, selection, range, limit);
              },
              fixture.rooms);
      Random random = new Random(1);

      for (int seq = 1; seq <= 30; seq++) {
        room.send("text " + seq);
        if (seq == 4) {
          room.expireAll();
        } else if (seq % 7 == 0) {
          room.change(seq - 1, seq % 2 == 0 ? new Change.Delete() : new Change.React("ok", true));
        }
        Membership member = room.membership();
        for (int i = 0; i < 20; i++) {
          PageRange range = randomRange(random, seq);
          int limit = 1 + random.nextInt(12);
          assertThat(recent.read(member, null, range, limit))
              .as("%d of %s at %d", limit, range, seq)
              .isEqualTo(store.read(member, null, range, limit));
        }
      }

      assertThat(misses).as("of 600 pages").hasValueLessThan(400);
    }
  }

  @Test
  void shouldReadOnlyTheNewMessages() {
    try (StoreFixture fixture = new StoreFixture()) {
      TestRoom room = TestRoom.create(fixture);
      PageLoader.Reader store = PageLoader.readerOf(fixture.messages);
      Thread test = Thread.currentThread();
      List<Long> loaded = new ArrayList<>();
      RecentMessages recent =
          new RecentMessages(
              (member, selection, range, limit) -> {
                MessagePage page = store.read(member, selection, range, limit);
                if (Thread.currentThread().equals(test)) {
                  page.messages().forEach(message -> loaded.add(message.seq()));
                }
                return page;
              },
              fixture.rooms);

      for (int seq = 1; seq <= 4; seq++) {
        room.send("text");
        recent.read(room.membership(), null, new PageRange.Newest(), 3);
      }

      assertThat(loaded).containsExactly(1L, 2L, 3L, 4L);
    }
  }

  private static PageRange randomRange(Random random, int lastSeq) {
    long seq = random.nextInt(20) == 0 ? Long.MAX_VALUE : random.nextInt(lastSeq + 2);
    return switch (random.nextInt(3)) {
      case 0 -> new PageRange.After(seq);
      case 1 -> new PageRange.Before(seq);
      default -> new PageRange.Newest();
    };
  }
}
