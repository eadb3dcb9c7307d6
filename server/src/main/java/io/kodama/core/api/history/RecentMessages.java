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
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.db.ReadCache;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps consecutive messages near the end of each room. Clients that cache nothing open a room at
 * their own read marker, so their pages overlap but are rarely equal. After new messages, a read
 * loads only those. Thread-safe.
 */
final class RecentMessages implements PageLoader.Reader {
  static final int MAX_MESSAGES = 200;

  /** Cached messages are outside the {@code ReadBudget}, so a room's must fit into any page. */
  private static final int MAX_ROOM_BYTES = 256 * 1024;

  /** The objects of a message. */
  private static final int OVERHEAD_BYTES = 200;

  /** One or more messages without gaps. */
  private record Window(RoomVersion version, List<Message> messages, int sizeBytes) {}

  /** The first and last message of a page. */
  private record Bounds(long from, long to, boolean hasMore) {

    /** Returns the page, if the consecutive messages contain it. */
    Optional<MessagePage> slice(List<Message> messages, RoomVersion version) {
      if (!startsIn(messages) || to > messages.getLast().seq()) {
        return Optional.empty();
      }
      long first = messages.getFirst().seq();
      List<Message> slice = messages.subList((int) (from - first), (int) (to - first + 1));
      return Optional.of(new MessagePage(slice, hasMore, version.lastRev()));
    }

    boolean startsIn(List<Message> messages) {
      return !messages.isEmpty()
          && from >= messages.getFirst().seq()
          && from <= messages.getLast().seq();
    }
  }

  private final ReadCache<RoomId, Window> cache =
      new ReadCache<>(HeapShare.RECENT_MESSAGE_CACHE, Window::sizeBytes);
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
    RoomVersion version = member.version();
    Bounds bounds = selection == null ? boundsOf(version, range, limit) : null;
    if (bounds == null || bounds.from() > bounds.to() || bounds.to() < firstKeptSeq(version)) {
      return load.get();
    }
    Optional<Window> window =
        cache
            .find(member.room().roomId())
            .filter(found -> found.version().equals(version.ofChanges()));
    List<Message> cached = window.map(Window::messages).orElse(List.of());
    Optional<MessagePage> hit =
        bounds.slice(cached, version).or(() -> loadRest(member, cached, bounds));
    if (hit.isPresent()) {
      assert RoomCache.matchesStore(rooms, member, () -> load.get().equals(hit.get()))
          : "stale messages in room " + member.room().roomId() + " for " + range;
      return hit.get();
    }
    MessagePage page = load.get();
    // Backward pages are mostly equal among readers, so HistoryPages serves them.
    if (window.isPresent() || !(range instanceof PageRange.Before)) {
      keep(member, page, cached);
    }
    return page;
  }

  private static @Nullable Bounds boundsOf(RoomVersion version, PageRange range, int limit) {
    return switch (range) {
      case PageRange.After(long seq) when seq < version.lastSeq() -> {
        long to = seq + Math.min(limit, version.lastSeq() - seq);
        yield new Bounds(seq + 1, to, to < version.lastSeq());
      }
      case PageRange.Before(long seq) -> {
        long to = Math.min(seq - 1, version.lastSeq());
        long from = Math.max(to - limit, version.expiredSeq()) + 1;
        yield new Bounds(from, to, from > version.expiredSeq() + 1);
      }
      case PageRange.Newest() -> boundsOf(version, new PageRange.Before(Long.MAX_VALUE), limit);
      case PageRange.After _, PageRange.Between _ -> null;
    };
  }

  private static long firstKeptSeq(RoomVersion version) {
    return Math.max(version.expiredSeq(), version.lastSeq() - MAX_MESSAGES) + 1;
  }

  /** Completes a page that starts in the cached messages. */
  private Optional<MessagePage> loadRest(Membership member, List<Message> cached, Bounds bounds) {
    if (!bounds.startsIn(cached) || bounds.from() < firstKeptSeq(member.version())) {
      return Optional.empty();
    }
    long last = cached.getLast().seq();
    MessagePage rest =
        store.read(member, null, new PageRange.After(last), (int) (bounds.to() - last));
    return bounds.slice(keep(member, rest, cached), member.version());
  }

  /** Keeps the newest consecutive messages of both, if they fit, and returns them. */
  private List<Message> keep(Membership member, MessagePage loaded, List<Message> cached) {
    RoomVersion version = member.version();
    if (loaded.rev() != version.lastRev()) {
      return List.of();
    }
    List<Message> known = new ArrayList<>(cached.size() + loaded.messages().size());
    known.addAll(cached);
    known.addAll(loaded.messages());
    known.removeIf(one -> one.seq() < firstKeptSeq(version) || one.seq() > version.lastSeq());
    known.sort(Comparator.comparingLong(Message::seq));
    List<Message> kept = new ArrayList<>(known.size());
    int bytes = 0;
    for (Message message : known.reversed()) {
      if (kept.isEmpty() || message.seq() == kept.getLast().seq() - 1) {
        kept.add(message);
        bytes += OVERHEAD_BYTES + MessageSize.of(message);
      }
    }
    if (kept.isEmpty() || bytes > MAX_ROOM_BYTES) {
      cache.remove(member.room().roomId());
      return List.of();
    }
    Window window = new Window(version.ofChanges(), List.copyOf(kept.reversed()), bytes);
    cache.put(member.room().roomId(), window);
    return window.messages();
  }
}
