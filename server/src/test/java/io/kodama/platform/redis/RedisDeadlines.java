package io.kodama.platform.redis;

import io.lettuce.core.ScriptOutputType;
import java.time.Duration;

/** Simulates elapsed time for deadlines that scripts compare with the Redis clock. */
public final class RedisDeadlines {

  private RedisDeadlines() {}

  /** Makes every finite deadline in a sorted set earlier. The scores are milliseconds. */
  public static void elapse(RedisClients redis, String key, Duration time) {
    String script =
        """
        for _, member in ipairs(redis.call('ZRANGEBYSCORE', KEYS[1], '-inf', '(+inf')) do
          redis.call('ZINCRBY', KEYS[1], %d, member)
        end
        return 0
        """
            .formatted(-time.toMillis());
    redis.send(commands -> commands.<Long>eval(script, ScriptOutputType.INTEGER, key)).join();
  }
}
