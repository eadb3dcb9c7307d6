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
final class States {

  private static final LuaScript STATES = LuaScript.named("presence_states");
  private static final long ONLINE = -1;
  private static final long NOT_KNOWN = 0;

  private final RedisClients redis;
  private final InstantSource clock;

  States(RedisClients redis, InstantSource clock) {
    this.redis = redis;
    this.clock = clock;
  }

  CompletableFuture<List<Status>> read(List<UserId> users) {
    return redis
        .run(STATES, List.of(Keys.ONLINE, Keys.SEEN), users)
        .thenApply(answer -> statuses(users, answer));
  }

  CompletableFuture<Long> online() {
    return redis.send(commands -> commands.zcard(Keys.ONLINE));
  }

  private List<Status> statuses(List<UserId> users, List<Object> answer) {
    Instant now = clock.instant();
    List<Status> statuses = new ArrayList<>(users.size());
    for (int i = 0; i < users.size(); i++) {
      long state = (Long) answer.get(i);
      statuses.add(
          new Status(
              users.get(i),
              state == ONLINE,
              state == ONLINE ? now : state == NOT_KNOWN ? null : Instant.ofEpochMilli(state)));
    }
    return statuses;
  }
}
