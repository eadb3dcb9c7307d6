package io.kodama.core.room;

import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.RoomStore.RoomVersion;
import io.kodama.model.RoomId;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.db.ReadCache;
import io.kodama.platform.db.ReadCache.Lookup;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** Caches what all members of a room see alike, by the room's version. Thread-safe. */
public final class RoomCache<V> {

  /** The key and the cache's node. */
  private static final int OVERHEAD_BYTES = 250;

  private record Key(RoomId room, Object version, List<Object> parameters) {}

  private final RoomStore rooms;
  private final Function<RoomVersion, Object> version;
  private final ReadCache<Key, V> cache;

  /**
   * @param version returns the part of a room's version that changes with the values
   */
  public RoomCache(
      HeapShare share,
      RoomStore rooms,
      Function<RoomVersion, Object> version,
      ToIntFunction<V> sizeBytes) {
    this.rooms = rooms;
    this.version = version;
    this.cache = new ReadCache<>(share, value -> OVERHEAD_BYTES + sizeBytes.applyAsInt(value));
  }

  /**
   * Returns a value that is at least as new as the membership, which this request must have read.
   *
   * @param parameters everything besides the room that determines the value
   * @param load must see every earlier commit
   */
  public V get(Membership member, List<Object> parameters, Supplier<V> load) {
    Key key = new Key(member.room().roomId(), version.apply(member.version()), parameters);
    Lookup<V> found = cache.get(key, load);
    assert !found.isHit() || matchesStore(rooms, member, () -> load.get().equals(found.value()))
        : "stale cached value for " + key;
    return found.value();
  }

  /** Runs a shadow read, which detects writers that do not change the version. */
  public static boolean matchesStore(RoomStore rooms, Membership member, BooleanSupplier isEqual) {
    return ReadCache.shadowRead(
        () ->
            isEqual.getAsBoolean()
                || rooms
                    .findMembership(member.room().roomId(), member.userId())
                    .or(() -> rooms.findPreview(member.room().roomId(), member.userId()))
                    .filter(current -> current.version().equals(member.version()))
                    .isEmpty());
  }
}
