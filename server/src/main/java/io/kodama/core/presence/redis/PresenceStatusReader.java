package io.kodama.core.presence.redis;

import io.kodama.core.presence.Presence.Status;
import io.kodama.model.UserId;
import io.kodama.platform.redis.LuaScript;
import io.kodama.platform.redis.RedisClients;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Reads online statuses. One command covers any number of users, so the responses to two reads
 * arrive in the order in which Redis executed them. Thread-safe.
 */
record PresenceStatusReader(RedisClients redis, InstantSource clock) {

  private static final LuaScript STATES = LuaScript.load("presence_states");
  private static final long ONLINE = -1;
  private static final long UNKNOWN = 0;

  CompletableFuture<List<Status>> read(List<UserId> users) {
    return redis
        .run(STATES, List.of(PresenceKeys.ONLINE, PresenceKeys.SEEN), users)
        .thenApply(response -> statuses(users, response));
  }

  CompletableFuture<Long> countOnline() {
    return redis.send(commands -> commands.zcard(PresenceKeys.ONLINE));
  }

  private List<Status> statuses(List<UserId> users, List<Object> response) {
    Instant now = clock.instant();
    List<Status> statuses = new ArrayList<>(users.size());
    for (int i = 0; i < users.size(); i++) {
      long state = (Long) response.get(i);
      statuses.add(
          new Status(
              users.get(i),
              state == ONLINE,
              state == ONLINE ? now : state == UNKNOWN ? null : Instant.ofEpochMilli(state)));
    }
    return statuses;
  }
}
