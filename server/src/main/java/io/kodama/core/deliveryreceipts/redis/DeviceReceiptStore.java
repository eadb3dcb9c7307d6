package io.kodama.core.deliveryreceipts.redis;

import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.redis.RedisClients;
import io.lettuce.core.SetArgs;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects a gateway's receipts by device, and merges them into one Redis value per user: when the
 * user disconnects, and otherwise after five minutes. A crash loses those not yet stored.
 * Thread-safe; sends no command under its lock, because Lettuce completes commands under its own.
 */
final class DeviceReceiptStore {

  static final Duration STORE_DELAY = Duration.ofMinutes(5);

  /** About 100 MB. Further receipts are dropped. */
  private static final int MAX_UNSTORED = 1_000_000;

  private static final int MAX_USERS_IN_FLIGHT = 500;

  private record Unstored(DeviceReceipts receipts, long sinceNanos) {}

  private final RedisClients redis;
  private final InstantSource clock;

  /** Oldest first. */
  private final Map<UserId, Unstored> unstored = new LinkedHashMap<>();

  private final Set<UserId> disconnected = new LinkedHashSet<>();
  private final Map<UserId, DeviceReceipts> inFlight = new HashMap<>();
  private int size;

  DeviceReceiptStore(RedisClients redis, InstantSource clock) {
    this.redis = redis;
    this.clock = clock;
  }

  static String key(UserId user) {
    return "kodama:receipts:user:" + user;
  }

  synchronized void add(RoomId room, UserId user, DeviceId device, long seq) {
    if (size < MAX_UNSTORED && unstoredOf(user).add(device, room, seq, clock.instant())) {
      size++;
    }
  }

  private DeviceReceipts unstoredOf(UserId user) {
    return unstored
        .computeIfAbsent(user, _ -> new Unstored(new DeviceReceipts(), redis.nanoTime()))
        .receipts();
  }

  synchronized void onDisconnected(UserId user) {
    if (unstored.containsKey(user)) {
      disconnected.add(user);
    }
  }

  /** Returns the user's receipts that Redis may not have yet. */
  synchronized byte[] packUnstored(UserId user) {
    DeviceReceipts all = new DeviceReceipts();
    Optional.ofNullable(unstored.get(user)).map(Unstored::receipts).ifPresent(all::addAll);
    Optional.ofNullable(inFlight.get(user)).ifPresent(all::addAll);
    return all.pack(clock.instant());
  }

  void storeDue() {
    if (redis.isReady()) {
      takeDue(STORE_DELAY).forEach(this::store);
    }
  }

  /** Stores everything, and stops at the first failure. */
  CompletableFuture<Void> storeAll() {
    List<CompletableFuture<?>> results = new ArrayList<>();
    takeDue(Duration.ZERO).forEach((user, receipts) -> results.add(store(user, receipts)));
    return results.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
            .thenCompose(_ -> storeAll());
  }

  private synchronized Map<UserId, DeviceReceipts> takeDue(Duration age) {
    long now = redis.nanoTime();
    Stream<UserId> aged =
        unstored.entrySet().stream()
            .takeWhile(entry -> now - entry.getValue().sinceNanos() >= age.toNanos())
            .map(Map.Entry::getKey);
    Map<UserId, DeviceReceipts> due = new HashMap<>();
    for (UserId user :
        Stream.concat(disconnected.stream(), aged)
            .filter(user -> !inFlight.containsKey(user))
            .distinct()
            .limit(MAX_USERS_IN_FLIGHT - inFlight.size())
            .toList()) {
      DeviceReceipts receipts = Objects.requireNonNull(unstored.remove(user)).receipts();
      disconnected.remove(user);
      size -= receipts.size();
      due.put(user, receipts);
    }
    inFlight.putAll(due);
    return due;
  }

  private CompletableFuture<Void> store(UserId user, DeviceReceipts receipts) {
    DeviceReceipts merged = new DeviceReceipts();
    merged.addAll(receipts);
    return redis
        .send(commands -> commands.get(key(user)))
        .thenCompose(
            stored -> {
              merged.addPacked(stored);
              return write(user, merged, stored);
            })
        .whenComplete((_, failure) -> onStored(user, receipts, failure == null));
  }

  /** If another gateway has written since the read, adds its receipts and writes again. */
  private CompletableFuture<Void> write(
      UserId user, DeviceReceipts merged, byte @Nullable [] expected) {
    byte[] value = merged.pack(clock.instant());
    SetArgs expiry = SetArgs.Builder.ex(DeliveryReceipts.DEVICE_RETENTION);
    return redis
        .send(commands -> commands.setGet(key(user), value, expiry))
        .thenCompose(
            replaced -> {
              if (Arrays.equals(replaced, expected)) {
                return CompletableFuture.completedFuture(null);
              }
              merged.addPacked(replaced);
              return Arrays.equals(merged.pack(clock.instant()), value)
                  ? CompletableFuture.completedFuture(null)
                  : write(user, merged, value);
            });
  }

  private synchronized void onStored(UserId user, DeviceReceipts receipts, boolean succeeded) {
    inFlight.remove(user);
    if (!succeeded) {
      DeviceReceipts newer = unstoredOf(user);
      size -= newer.size();
      newer.addAll(receipts);
      size += newer.size();
    }
  }
}
