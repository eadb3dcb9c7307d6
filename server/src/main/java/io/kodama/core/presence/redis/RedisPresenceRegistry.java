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
record RedisPresenceRegistry(RedisClients redis, PresenceConfig config, int maxDevices)
    implements PresenceRegistry {

  private static final LuaScript CONNECT = LuaScript.load("presence_connect");
  private static final LuaScript DISCONNECT = LuaScript.load("presence_disconnect");
  private static final LuaScript REGISTER = LuaScript.load("presence_register");
  private static final LuaScript HEARTBEAT = LuaScript.load("presence_beat");
  private static final LuaScript END = LuaScript.load("presence_end");
  private static final int MAX_LAST_SEEN_ENTRIES = 1_000_000;
  private static final String HELD_LEASE = "";

  @Override
  public CompletableFuture<StartResult> start(Session session, PresenceLease under) {
    return redis
        .run(
            CONNECT,
            List.of(
                PresenceKeys.LEASES,
                PresenceKeys.ONLINE,
                PresenceKeys.sessions(session.userId()),
                PresenceKeys.users(under.id())),
            List.of(
                session.userId(),
                session.deviceId(),
                session.gatewayId(),
                session.connectionId(),
                under.id(),
                maxDevices,
                PresenceKeys.changesPrefix(redis)))
        .thenApply(
            response ->
                switch (RedisClients.text(response.getFirst())) {
                  case "live" ->
                      new StartResult.Live(
                          (Long) response.get(1),
                          replaced(
                              session,
                              RedisClients.text(response.get(2)),
                              RedisClients.text(response.get(3))));
                  case "full" -> new StartResult.TooManyDevices(maxDevices);
                  default -> new StartResult.LeaseLost();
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
        List.of(
            PresenceKeys.LEASES,
            PresenceKeys.ONLINE,
            PresenceKeys.SEEN,
            PresenceKeys.sessions(session.userId())),
        List.of(
            session.userId(),
            session.deviceId(),
            session.gatewayId(),
            session.connectionId(),
            config.grace().toMillis()));
  }

  @Override
  public CompletableFuture<?> acquire(PresenceLease lease) {
    return register(lease, String.valueOf(config.lease().toMillis()), List.of());
  }

  @Override
  public CompletableFuture<?> register(PresenceLease under, List<LocalPresenceSession> sessions) {
    return register(under, HELD_LEASE, sessions);
  }

  private CompletableFuture<?> register(
      PresenceLease under, String length, List<LocalPresenceSession> sessions) {
    List<Object> args = new ArrayList<>(3 + 5 * sessions.size());
    args.add(under.id());
    args.add(length);
    args.add(PresenceKeys.changesPrefix(redis));
    for (LocalPresenceSession each : sessions) {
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
        .run(
            REGISTER,
            List.of(PresenceKeys.LEASES, PresenceKeys.ONLINE, PresenceKeys.users(under.id())),
            args)
        .thenAccept(
            response -> {
              if (!RedisClients.text(response.getFirst()).equals("held")) {
                throw new IllegalStateException("the lease was lost while registering");
              }
            });
  }

  @Override
  public CompletableFuture<HeartbeatResult> heartbeat(PresenceLease lease) {
    return redis
        .run(
            HEARTBEAT,
            List.of(PresenceKeys.LEASES, PresenceKeys.ONLINE, PresenceKeys.SEEN),
            List.of(
                lease.id(),
                config.lease().toMillis(),
                config.grace().toMillis(),
                BATCH_SIZE,
                MAX_LAST_SEEN_ENTRIES,
                PresenceKeys.changesPrefix(redis)))
        .thenApply(
            response ->
                new HeartbeatResult((Long) response.getFirst() == 1, (Long) response.get(1) == 1));
  }

  @Override
  public CompletableFuture<?> end(PresenceLease lease) {
    return redis.run(END, List.of(PresenceKeys.LEASES), List.of(lease.id()));
  }
}
