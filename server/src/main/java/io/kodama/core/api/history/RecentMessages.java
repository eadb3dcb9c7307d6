package io.kodama.core.api.history;

import io.kodama.core.room.RoomCache;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.MessageSelection;
import io.kodama.core.store.MessageSize;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.RoomStore.RoomVersion;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.ReadCache;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps consecutive messages near the end of each room. Clients that cache nothing open a room at
 * their own read marker, so their pages overlap but are rarely equal. Thread-safe.
 */
final class RecentMessages implements PageLoader.Reader {
  static final int MAX_MESSAGES = 200;

  /** Cached messages are outside the {@code ReadBudget}, so a room's must fit into any page. */
  private static final int MAX_ROOM_BYTES = 256 * 1024;

  /** The objects of a message. */
  private static final int OVERHEAD_BYTES = 200;

  /** One or more messages without gaps. */
  private record Window(RoomVersion version, List<Message> messages) {
    long first() {
      return messages.getFirst().seq();
    }

    long last() {
      return messages.getLast().seq();
    }

    int sizeBytes() {
      return messages.stream().mapToInt(message -> OVERHEAD_BYTES + MessageSize.of(message)).sum();
    }

    Optional<MessagePage> slice(long from, long to, boolean hasMore) {
      if (from < first() || from > to || to > last()) {
        return Optional.empty();
      }
      List<Message> slice = messages.subList((int) (from - first()), (int) (to - first() + 1));
      return Optional.of(new MessagePage(slice, hasMore, version.lastRev()));
    }
  }

  private final ReadCache<RoomId, Window> cache = new ReadCache<>(Window::sizeBytes);
  private final PageLoader.Reader store;
  private final RoomStore rooms;

  RecentMessages(PageLoader.Reader store, RoomStore rooms) {
    this.store = store;
    this.rooms = rooms;
  }

  @Override
  public MessagePage read(
      Membership member, @Nullable MessageSelection selection, PageRange range, int limit) {
    Supplier<MessagePage> load = () -> store.read(member, selection, range, limit);
    if (selection != null) {
      return load.get();
    }
    RoomVersion version = member.version();
    Optional<Window> window =
        cache
            .find(member.room().roomId())
            .filter(found -> found.version().equals(version.ofChanges()));
    Optional<MessagePage> hit = window.flatMap(found -> slice(found, version, range, limit));
    if (hit.isPresent()) {
      assert RoomCache.matchesStore(rooms, member, () -> load.get().equals(hit.get()))
          : "stale messages in room " + member.room().roomId() + " for " + range;
      return hit.get();
    }
    MessagePage page = load.get();
    // Other ranges are mostly equal among readers, so HistoryPages serves them.
    boolean isUseful = window.isPresent() || range instanceof PageRange.After;
    if (isUseful && page.rev() == version.lastRev()) {
      keep(member, page.messages(), window.map(Window::messages).orElse(List.of()));
    }
    return page;
  }

  private static Optional<MessagePage> slice(
      Window window, RoomVersion version, PageRange range, int limit) {
    return switch (range) {
      case PageRange.After(long seq) -> {
        long to = seq + Math.min(limit, version.lastSeq() - seq);
        yield window.slice(seq + 1, to, to < version.lastSeq());
      }
      case PageRange.Before(long seq) -> {
        long to = Math.min(seq - 1, version.lastSeq());
        long from = Math.max(to - limit, version.expiredSeq()) + 1;
        yield window.slice(from, to, from > version.expiredSeq() + 1);
      }
      case PageRange.Newest() ->
          slice(window, version, new PageRange.Before(Long.MAX_VALUE), limit);
      case PageRange.Between _ -> Optional.empty();
    };
  }

  /** Keeps the newest consecutive messages of both lists. */
  private void keep(Membership member, List<Message> loaded, List<Message> cached) {
    RoomVersion version = member.version();
    long after = Math.max(version.expiredSeq(), version.lastSeq() - MAX_MESSAGES);
    if (loaded.isEmpty() || loaded.getLast().seq() <= after) {
      return;
    }
    List<Message> known = new ArrayList<>(cached);
    known.addAll(loaded);
    known.removeIf(message -> message.seq() <= after || message.seq() > version.lastSeq());
    known.sort(Comparator.comparingLong(Message::seq).reversed());
    List<Message> kept = new ArrayList<>();
    for (Message message : known) {
      if (kept.isEmpty() || message.seq() == kept.getLast().seq() - 1) {
        kept.add(message);
      }
    }
    Window window = new Window(version.ofChanges(), List.copyOf(kept.reversed()));
    if (!kept.isEmpty() && window.sizeBytes() <= MAX_ROOM_BYTES) {
      cache.put(member.room().roomId(), window);
    }
  }
}
