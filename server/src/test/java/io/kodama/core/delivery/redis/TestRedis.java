package io.kodama.core.delivery.redis;

import static io.kodama.core.delivery.Soon.soon;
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
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** A Redis server for one test class, with separate clients for inspecting it. */
final class TestRedis implements AutoCloseable {

  /** Long enough that no lease expires in real time. */
  static final Duration LEASE = Duration.ofHours(1);

  final ManualTime time = new ManualTime();
  final RedisServer server;
  final RedisClients own;
  private final Deque<AutoCloseable> open = new ArrayDeque<>();

  TestRedis(Path folder) {
    server = RedisServer.temporary(folder);
    server.start();
    own = time.connect(server.uri());
  }

  /** Returns new clients, as another process would have. They are closed at the end of the test. */
  RedisClients clients() {
    return closing(time.connect(server.uri()));
  }

  RedisDelivery delivery(RedisClients clients) {
    RedisDelivery delivery = closing(new RedisDelivery(clients));
    soon().until(delivery::receivesReplies);
    return delivery;
  }

  RedisDeliveryInbox inbox(RedisClients clients, String gatewayId) {
    return closing(new RedisDeliveryInbox(clients, gatewayId, LEASE));
  }

  void open(DeliveryInbox inbox, DeliveryInbox.Receiver receiver) {
    CompletableFuture<Void> opened = inbox.open(receiver).toCompletableFuture();
    time.runUntil(opened::isDone);
    opened.join();
  }

  /** Returns the number of connections that are subscribed to the channel of a gateway. */
  long listeners(String gatewayId) {
    String channel = Keys.gateway(Address.of(gatewayId));
    return own.send(commands -> commands.pubsubNumsub(channel)).join().getOrDefault(channel, 0L);
  }

  <T extends AutoCloseable> T closing(T one) {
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
    time.runUntil(own::isReady);
    time.awaitReplies();
    soon().until(() -> own.send(commands -> commands.pubsubChannels()).join().isEmpty());
    flush();
  }

  void flush() {
    own.send(commands -> commands.flushall()).join();
  }

  /** Returns the gateways registered for a room, whether live or not. */
  Set<Address> holders(RoomId room) {
    return own.send(commands -> commands.smembers(Keys.ROOM + room)).join().stream()
        .map(RedisClients::text)
        .map(Address::parse)
        .collect(Collectors.toSet());
  }

  /** Returns the subset of the rooms that is registered for the gateway. */
  Set<RoomId> registered(List<RoomId> rooms, String gatewayId) {
    byte[] address = Address.of(gatewayId).toString().getBytes(US_ASCII);
    var asked =
        rooms.stream()
            .map(room -> own.send(commands -> commands.sismember(Keys.ROOM + room, address)))
            .toList();
    Set<RoomId> registered = new HashSet<>();
    for (int i = 0; i < rooms.size(); i++) {
      if (asked.get(i).join()) {
        registered.add(rooms.get(i));
      }
    }
    return registered;
  }

  void enter(RoomId room, long... addresses) {
    byte[][] members =
        Arrays.stream(addresses)
            .mapToObj(address -> Long.toString(address).getBytes(US_ASCII))
            .toArray(byte[][]::new);
    own.send(commands -> commands.sadd(Keys.ROOM + room, members)).join();
  }

  /** Waits until all the inboxes are ready. */
  void awaitReady(DeliveryInbox... inboxes) {
    time.runUntil(() -> Arrays.stream(inboxes).allMatch(DeliveryInbox::isReady));
  }

  @Override
  public void close() {
    own.close();
    server.close();
  }
}
