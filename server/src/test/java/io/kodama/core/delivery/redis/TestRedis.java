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

/** A Redis for one test class, and a way of its own to look into it. */
final class TestRedis implements AutoCloseable {

  /** So long that no lease expires in real time. */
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

  /** Another process' way to it, closed at the end of the test. */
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

  /** Ends a test: closes what it opened, the last first, and empties Redis. */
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

  /** The gateways that are registered for a room, and live or not. */
  Set<Address> holders(RoomId room) {
    return own.send(commands -> commands.smembers(Keys.ROOM + room)).join().stream()
        .map(RedisClients::text)
        .map(Address::parse)
        .collect(Collectors.toSet());
  }

  /** Which of these rooms are registered for a gateway. */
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

  /** Waits until the inbox can be relied on. */
  void awaitReady(DeliveryInbox... inboxes) {
    time.runUntil(() -> Arrays.stream(inboxes).allMatch(DeliveryInbox::isReady));
  }

  @Override
  public void close() {
    own.close();
    server.close();
  }
}
