package io.kodama.core.delivery.redis;

import static io.kodama.core.delivery.Polling.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.kodama.core.delivery.DeliveryInbox;
import io.kodama.local.RedisServer;
import io.kodama.model.RoomId;
import io.kodama.platform.redis.ManualTime;
import io.kodama.platform.redis.RedisClients;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** A Redis server for one test class, with separate clients for inspecting it. */
final class TestRedis implements AutoCloseable {

  /** Must match the prefix in the Lua scripts. */
  static final String ROOM_PREFIX = "kodama:delivery:room:";

  /** Long enough that no lease expires in real time. */
  static final Duration LEASE = Duration.ofHours(1);

  final ManualTime time = new ManualTime();
  final RedisServer server;
  final RedisClients adminClients;
  private final Deque<AutoCloseable> open = new ArrayDeque<>();

  TestRedis(Path folder) {
    server = RedisServer.temporary(folder);
    server.start();
    adminClients = time.connect(server.uri());
  }

  /** Returns new clients, as another process would have. They are closed at the end of the test. */
  RedisClients clients() {
    return closeAfterTest(time.connect(server.uri()));
  }

  RedisDelivery delivery(RedisClients clients) {
    RedisDelivery delivery = closeAfterTest(new RedisDelivery(clients, (_, _) -> Optional.empty()));
    eventually().until(delivery::receivesReplies);
    return delivery;
  }

  RedisDeliveryInbox inbox(RedisClients clients, String gatewayId) {
    return closeAfterTest(new RedisDeliveryInbox(clients, gatewayId, LEASE));
  }

  void open(DeliveryInbox inbox, DeliveryInbox.Receiver receiver) {
    CompletableFuture<Void> opened = inbox.open(receiver).toCompletableFuture();
    time.runUntil(opened::isDone);
    opened.join();
  }

  /** Returns the number of connections that are subscribed to the channel of a gateway. */
  long subscriberCount(String gatewayId) {
    String channel = RedisDeliveryKeys.gatewayChannel(GatewayAddress.of(gatewayId));
    return adminClients
        .send(commands -> commands.pubsubNumsub(channel))
        .join()
        .getOrDefault(channel, 0L);
  }

  <T extends AutoCloseable> T closeAfterTest(T one) {
    open.push(one);
    return one;
  }

  /** Cleans up after a test: closes its resources in reverse order and flushes Redis. */
  void reset() throws Exception {
    server.resume();
    while (!open.isEmpty()) {
      open.pop().close();
    }
    if (!server.isRunning()) {
      server.start();
    }
    time.runUntil(adminClients::isReady);
    time.awaitReplies();
    eventually()
        .until(() -> adminClients.send(commands -> commands.pubsubChannels()).join().isEmpty());
    flush();
  }

  void flush() {
    adminClients.send(commands -> commands.flushall()).join();
  }

  /** Returns the gateways registered for a room, whether live or not. */
  Set<GatewayAddress> registeredGateways(RoomId room) {
    return adminClients.send(commands -> commands.smembers(ROOM_PREFIX + room)).join().stream()
        .map(RedisClients::text)
        .map(GatewayAddress::parse)
        .collect(Collectors.toSet());
  }

  /** Returns the subset of the rooms that is registered for the gateway. */
  Set<RoomId> registered(List<RoomId> rooms, String gatewayId) {
    byte[] address = GatewayAddress.of(gatewayId).toString().getBytes(US_ASCII);
    var replies =
        rooms.stream()
            .map(
                room ->
                    adminClients.send(commands -> commands.sismember(ROOM_PREFIX + room, address)))
            .toList();
    Set<RoomId> registered = new HashSet<>();
    for (int i = 0; i < rooms.size(); i++) {
      if (replies.get(i).join()) {
        registered.add(rooms.get(i));
      }
    }
    return registered;
  }

  void register(RoomId room, long... addresses) {
    byte[][] members =
        Arrays.stream(addresses)
            .mapToObj(address -> Long.toString(address).getBytes(US_ASCII))
            .toArray(byte[][]::new);
    adminClients.send(commands -> commands.sadd(ROOM_PREFIX + room, members)).join();
  }

  /** Waits until all the inboxes are ready. */
  void awaitReady(DeliveryInbox... inboxes) {
    time.runUntil(() -> Arrays.stream(inboxes).allMatch(DeliveryInbox::isReady));
  }

  @Override
  public void close() {
    adminClients.close();
    server.close();
  }
}
