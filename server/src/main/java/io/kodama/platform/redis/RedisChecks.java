package io.kodama.platform.redis;

import io.kodama.platform.config.ConfigException;
import io.lettuce.core.RedisException;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.StatefulRedisConnection;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Startup checks for Redis setups that waiting cannot fix. */
final class RedisChecks {

  private static final LuaScript CLUSTER_PROBE = LuaScript.load("cluster_probe");
  private static final List<String> CLUSTER_ERRORS = List.of("CROSSSLOT", "CLUSTERDOWN", "MOVED");
  private static final List<String> AUTHENTICATION_ERRORS = List.of("NOAUTH", "WRONGPASS");

  private RedisChecks() {}

  /**
   * Rejects a Redis that restricts a script to the keys of one hash slot. Runs a script because the
   * server's ACL user may not call {@code INFO} or {@code CLUSTER}.
   *
   * @throws ConfigException if Redis is in cluster mode
   */
  static void rejectClusterMode(StatefulRedisConnection<String, byte[]> connection) {
    try {
      connection
          .sync()
          .eval(CLUSTER_PROBE.text(), ScriptOutputType.MULTI, "kodama:{a}", "kodama:{b}");
    } catch (RedisException e) {
      if (find(e, CLUSTER_ERRORS).isPresent()) {
        throw new ConfigException(
            "redis.url: this Redis runs in cluster mode, which Kodama does not support because its"
                + " scripts use keys of several hash slots. Use a single Redis, Sentinel, or a"
                + " managed Redis with cluster mode disabled. For live events on a Redis Cluster,"
                + " set redis.live-url",
            e);
      }
      // Other errors, such as LOADING, are temporary and do not prevent the start.
    }
  }

  /**
   * Explains a failed connection to the Sentinels if they rejected the credentials.
   *
   * @throws ConfigException if they did
   */
  static void rejectSentinelCredentials(RedisException failure) {
    Optional<String> error = find(failure, AUTHENTICATION_ERRORS);
    if (error.isPresent()) {
      throw new ConfigException(
          "redis.sentinel-password: the Sentinels rejected the connection (%s). Set redis.sentinel-password, and redis.sentinel-user if they use an ACL user"
              .formatted(error.get()),
          failure);
    }
  }

  /**
   * Explains a failed connection to a Redis Cluster if its nodes have refused it.
   *
   * @throws ConfigException if they have
   */
  static void rejectUnusableCluster(RedisException failure) {
    if (messages(failure).anyMatch(message -> message.contains("cluster support disabled"))) {
      throw new ConfigException(
          "redis.live-url: this Redis does not run in cluster mode. Start its nodes with cluster-enabled yes, or remove the setting to keep live events on redis.url",
          failure);
    }
    if (messages(failure)
        .anyMatch(message -> message.matches("(?s).*(NOAUTH|WRONGPASS|NOPERM).*"))) {
      throw new ConfigException(
          "redis.live-url: the Redis Cluster rejected the user or one of its commands. Check the credentials, and grant the commands in deploy/redis/start.sh",
          failure);
    }
  }

  /** Returns the first of the error codes that a Redis reply in the failure starts with. */
  private static Optional<String> find(Throwable failure, List<String> codes) {
    return messages(failure)
        .flatMap(message -> codes.stream().filter(message::startsWith))
        .findFirst();
  }

  private static Stream<String> messages(Throwable failure) {
    Stream<Throwable> nested =
        Stream.concat(
            Stream.ofNullable(failure.getCause()), Arrays.stream(failure.getSuppressed()));
    return Stream.concat(
        Stream.ofNullable(failure.getMessage()), nested.flatMap(RedisChecks::messages));
  }
}
