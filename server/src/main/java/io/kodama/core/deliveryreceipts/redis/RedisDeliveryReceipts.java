package io.kodama.core.deliveryreceipts.redis;

import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.redis.RedisChannelSubscription;
import io.kodama.platform.redis.RedisClients;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Delivery receipts in a cluster. A post has dozens of them, so Redis only passes them on, packed.
 * Thread-safe; only the constructor and {@link #close} block.
 *
 * <ul>
 *   <li>Each gateway publishes its receipts every 200 ms, and each push process keeps them in
 *       memory. When it subscribes, it asks the gateways for their latest ones.
 *   <li>Receipts by device serve only delivery reports. Gateways store them rarely, so a report
 *       also asks the gateways.
 * </ul>
 *
 * <table>
 * <caption>Keys and channels, all prefixed with {@code kodama:receipts:}</caption>
 * <tr><th>key</th><th>content</th><th>TTL</th><th>size</th></tr>
 * <tr><td>{@code feed}</td><td>channel: {@link ReceiptBatch}es</td><td>not stored</td>
 * <td>about 11 bytes per receipt</td></tr>
 * <tr><td>{@code requests}, {@code re:<process>}</td><td>channels: {@link GatewayQueries}</td>
 * <td>not stored</td><td></td></tr>
 * <tr><td>{@code user:<id>}</td><td>{@link DeviceReceipts}</td><td>three days</td>
 * <td>20 bytes per device and room</td></tr>
 * </table>
 */
public final class RedisDeliveryReceipts implements DeliveryReceipts, AutoCloseable {

  private static final Duration TICK_INTERVAL = Duration.ofMillis(200);

  /** A report waits for a hung gateway for this fraction of the command timeout. */
  private static final int REPORT_TIMEOUT_DIVISOR = 4;

  private final RedisClients redis;
  private final boolean followsFeed;
  private final String feedChannel;
  private final ReceiptPublisher publisher;
  private final DeviceReceiptStore devices;
  private final GatewayQueries queries;
  private final ReceiptTable table;
  private final RedisChannelSubscription subscription;
  private final Future<?> tickTask;
  private final CompletableFuture<Void> firstSubscription = new CompletableFuture<>();
  private volatile CompletableFuture<Void> replay = CompletableFuture.completedFuture(null);

  /**
   * Blocks until subscribed, like {@link RedisClients#openPubSubConnection}.
   *
   * @param redis not closed by this object
   * @param instance unique per process start
   * @param roles only a gateway may record receipts, and only a push process may read those of
   *     users
   */
  public RedisDeliveryReceipts(
      RedisClients redis, String instance, Set<ServerRole> roles, InstantSource clock) {
    this.redis = redis;
    followsFeed = roles.contains(ServerRole.PUSH);
    feedChannel = redis.channel("receipts:feed");
    publisher = new ReceiptPublisher(redis, feedChannel);
    devices = new DeviceReceiptStore(redis, clock);
    queries = new GatewayQueries(redis, instance);
    // Only the API does bulk work, so a process without that role has the memory to spare.
    long spareBytes = roles.contains(ServerRole.API) ? 0 : HeapShare.BULK_WORK.bytes() / 2;
    table = new ReceiptTable(HeapShare.DELIVERY_RECEIPTS.bytes() + spareBytes, redis::nanoTime);
    List<String> channels = new ArrayList<>(List.of(queries.replyChannel()));
    if (roles.contains(ServerRole.GATEWAY)) {
      channels.add(queries.requestChannel());
    }
    if (followsFeed) {
      channels.add(feedChannel);
    }
    subscription =
        new RedisChannelSubscription(redis, new ChannelListener(), channels.toArray(String[]::new));
    tickTask = redis.every(TICK_INTERVAL, this::tick);
    await(firstSubscription);
  }

  private final class ChannelListener implements RedisChannelSubscription.Listener {

    @Override
    public void onMessage(String channel, byte[] message) {
      if (channel.equals(feedChannel)) {
        table.addAll(ByteBuffer.wrap(message));
      } else if (channel.equals(queries.requestChannel())) {
        queries.answer(
            message,
            user ->
                user == GatewayQueries.ALL_USERS
                    ? publisher.replay()
                    : devices.packUnstored(new UserId(user)));
      } else {
        queries.onReply(message);
      }
    }

    @Override
    public void onConfirmed() {
      if (followsFeed) {
        replay =
            queries.ask(
                GatewayQueries.ALL_USERS,
                redis.commandTimeout(),
                batch -> table.addAll(ByteBuffer.wrap(batch)));
      }
      firstSubscription.complete(null);
    }

    @Override
    public void onBroken() {}
  }

  private void tick() {
    subscription.repair();
    publisher.flush();
    devices.storeDue();
  }

  @Override
  public void delivered(RoomId room, UserId user, long seq) {
    publisher.add(room, user, seq);
  }

  @Override
  public void delivered(RoomId room, UserId user, DeviceId device, long seq) {
    publisher.add(room, user, seq);
    devices.add(room, user, device, seq);
  }

  @Override
  public void onDisconnected(UserId user) {
    devices.onDisconnected(user);
  }

  @Override
  public CompletionStage<Map<RoomId, List<Long>>> delivered(Map<RoomId, List<UserId>> members) {
    return replay.thenApply(
        _ -> {
          Map<RoomId, List<Long>> seqs = new HashMap<>();
          members.forEach((room, users) -> seqs.put(room, table.get(room, users)));
          return seqs;
        });
  }

  /** Asks the gateways first, so that a receipt that is being stored is found in either place. */
  @Override
  public CompletionStage<List<Long>> deliveredToDevices(
      RoomId room, UserId user, List<DeviceId> ids) {
    Queue<byte[]> replies = new ConcurrentLinkedQueue<>();
    return queries
        .ask(user.value(), redis.commandTimeout().dividedBy(REPORT_TIMEOUT_DIVISOR), replies::add)
        .thenCompose(_ -> redis.send(commands -> commands.get(DeviceReceiptStore.key(user))))
        .thenApply(
            stored -> {
              DeviceReceipts all = new DeviceReceipts();
              all.addPacked(stored);
              replies.forEach(all::addPacked);
              return ids.stream().map(device -> all.seqOf(device, room)).toList();
            });
  }

  /** Publishes and stores the pending receipts, waiting at most for one command timeout. */
  @Override
  public void close() {
    tickTask.cancel(false);
    publisher.flush();
    await(devices.storeAll());
    subscription.close();
    queries.close();
  }

  private void await(CompletableFuture<Void> result) {
    result
        .copy()
        .orTimeout(redis.commandTimeout().toMillis(), TimeUnit.MILLISECONDS)
        .exceptionally(_ -> null)
        .join();
  }
}
