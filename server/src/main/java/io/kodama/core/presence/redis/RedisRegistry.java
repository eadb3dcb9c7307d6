package io.kodama.core.presence.redis;

import io.kodama.core.presence.Presence.Session;
import io.kodama.platform.config.PresenceConfig;
import io.kodama.platform.redis.LuaScript;
import io.kodama.platform.redis.RedisClients;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The session registry in Redis, with one Lua script per operation. */
final class RedisRegistry implements Registry {

  private static final LuaScript CONNECT = LuaScript.named("presence_connect");
  private static final LuaScript DISCONNECT = LuaScript.named("presence_disconnect");
  private static final LuaScript REGISTER = LuaScript.named("presence_register");
  private static final LuaScript BEAT = LuaScript.named("presence_beat");
  private static final LuaScript END = LuaScript.named("presence_end");
  private static final int MAX_REMEMBERED = 1_000_000;
  private static final String HELD_LEASE = "";

  private final RedisClients redis;
  private final PresenceConfig config;
  private final int maxDevices;

  RedisRegistry(RedisClients redis, PresenceConfig config, int maxDevices) {
    this.redis = redis;
    this.config = config;
    this.maxDevices = maxDevices;
  }

  @Override
  public CompletableFuture<Started> start(Session session, Lease under) {
    return redis
        .run(
            CONNECT,
            List.of(
                Keys.LEASES, Keys.ONLINE, Keys.sessions(session.userId()), Keys.users(under.id())),
            List.of(
                session.userId(),
                session.deviceId(),
                session.gatewayId(),
                session.connectionId(),
                under.id(),
                maxDevices))
        .thenApply(
            answer ->
                switch (RedisClients.text(answer.getFirst())) {
                  case "live" ->
                      new Started.Live(
                          (Long) answer.get(1),
                          replaced(
                              session,
                              RedisClients.text(answer.get(2)),
                              RedisClients.text(answer.get(3))));
                  case "full" -> new Started.TooManyDevices(maxDevices);
                  default -> new Started.LeaseLost();
                });
  }

  private static @Nullable Session replaced(Session by, String gateway, String connection) {
    return gateway.isEmpty()
        ? null
        : new Session(by.userId(), by.deviceId(), gateway, Long.parseLong(connection));
  }

  @Override
  public CompletableFuture<?> end(Session session) {
    return redis.run(
        DISCONNECT,
        List.of(Keys.LEASES, Keys.ONLINE, Keys.SEEN, Keys.sessions(session.userId())),
        List.of(
            session.userId(),
            session.deviceId(),
            session.gatewayId(),
            session.connectionId(),
            config.grace().toMillis()));
  }

  @Override
  public CompletableFuture<?> take(Lease lease) {
    return register(lease, String.valueOf(config.lease().toMillis()), List.of());
  }

  @Override
  public CompletableFuture<?> register(Lease under, List<LocalSession> sessions) {
    return register(under, HELD_LEASE, sessions);
  }

  private CompletableFuture<?> register(Lease under, String length, List<LocalSession> sessions) {
    List<Object> args = new ArrayList<>(2 + 5 * sessions.size());
    args.add(under.id());
    args.add(length);
    for (LocalSession each : sessions) {
      Session session = each.session();
      args.addAll(
          List.of(
              session.userId(),
              session.deviceId(),
              session.gatewayId(),
              session.connectionId(),
              each.since()));
    }
    return redis
        .run(REGISTER, List.of(Keys.LEASES, Keys.ONLINE, Keys.users(under.id())), args)
        .thenAccept(
            answer -> {
              if (!RedisClients.text(answer.getFirst()).equals("held")) {
                throw new IllegalStateException("the lease was lost while registering");
              }
            });
  }

  @Override
  public CompletableFuture<Beat> beat(Lease lease) {
    return redis
        .run(
            BEAT,
            List.of(Keys.LEASES, Keys.ONLINE, Keys.SEEN),
            List.of(
                lease.id(),
                config.lease().toMillis(),
                config.grace().toMillis(),
                CHUNK,
                MAX_REMEMBERED))
        .thenApply(answer -> new Beat((Long) answer.getFirst() == 1, (Long) answer.get(1) == 1));
  }

  @Override
  public CompletableFuture<?> end(Lease lease) {
    return redis.run(END, List.of(Keys.LEASES), List.of(lease.id()));
  }
}
