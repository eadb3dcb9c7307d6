package io.kodama.platform.config;

import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.integer;
import static io.kodama.platform.config.SettingType.matching;
import static io.kodama.platform.config.SettingType.stringList;
import static io.kodama.platform.config.SettingType.text;

import java.time.Duration;
import java.util.List;

/** Settings for a cluster's external services: PostgreSQL, Redis and RabbitMQ. */
public final class ServiceSettings {

  public static final SettingsSection SECTION = new SettingsSection();

  static final Setting<String> DB_URL =
      SECTION.clusterOnly(
          SECTION.add(
              "db.url",
              "",
              matching("|jdbc:postgresql:.*", "jdbc:postgresql://host:port/database"),
              "The cluster's PostgreSQL, 15 or newer. Embedded servers bring their own. A connection pooler such as PgBouncer must use session pooling."));
  static final Setting<String> DB_READ_URL =
      SECTION.clusterOnly(
          SECTION.add(
              "db.read-url",
              "",
              matching("|jdbc:postgresql:.*", "jdbc:postgresql://host:port/database"),
              "A hot standby of it that takes over reading: history, sync and lists. What it does not have yet, and everything while it is away, is read from db.url."));
  static final Setting<String> DB_USER =
      SECTION.add(
          "db.user",
          "kodama",
          text(),
          "Database user. One that owns the schema keeps it up to date; one that may only change rows waits until `kodama migrate` has done so.");
  static final Setting<String> DB_PASSWORD = SECTION.secret("db.password", "", "Its password.");
  static final Setting<Integer> DB_POOL_SIZE =
      SECTION.add(
          "db.pool-size",
          "16",
          integer(2, 1000),
          "Connections of this process; PostgreSQL works best with few busy ones.");
  static final Setting<Duration> DB_TIMEOUT =
      SECTION.add(
          "db.timeout",
          "10s",
          duration("1s", "5m"),
          "Longest wait for a connection or an answer, after which the caller hears 503 or the"
              + " worker tries again.");
  static final Setting<String> REDIS_URL =
      SECTION.clusterOnly(
          SECTION.secret(
              "redis.url",
              "",
              "The cluster's Redis, 7 or newer: redis://host:port, or redis-sentinel://host:port,host:port,…#name with its Sentinels. It holds nothing that cannot be rebuilt. Redis Cluster (cluster mode) is not supported."));
  static final Setting<String> REDIS_USER =
      SECTION.add(
          "redis.user",
          "kodama",
          text(),
          "Redis user, when there is a password and none in the URL.");
  static final Setting<String> REDIS_PASSWORD =
      SECTION.secret("redis.password", "", "Its password.");
  static final Setting<String> REDIS_SENTINEL_USER =
      SECTION.add(
          "redis.sentinel-user",
          "default",
          text(),
          "ACL user for the Sentinels, used with redis.sentinel-password. Keep the default for Sentinels with `requirepass`.");
  static final Setting<String> REDIS_SENTINEL_PASSWORD =
      SECTION.secret(
          "redis.sentinel-password",
          "",
          "Password for the Sentinels, if they require one. redis.password applies only to the data nodes.");
  static final Setting<List<String>> RABBIT_URLS =
      SECTION.clusterOnly(
          SECTION.secret(
              "rabbit.urls",
              "",
              stringList(),
              "The cluster's RabbitMQ nodes: amqp://host:port, separated by commas; tried in turn."));
  static final Setting<String> RABBIT_USER =
      SECTION.add("rabbit.user", "kodama", text(), "RabbitMQ user, for URLs that name none.");
  static final Setting<String> RABBIT_PASSWORD =
      SECTION.secret("rabbit.password", "", "Its password.");

  private ServiceSettings() {}

  static DbConfig read(SettingValues v, String url) {
    return new DbConfig(
        url, v.get(DB_USER), v.get(DB_PASSWORD), v.get(DB_POOL_SIZE), v.get(DB_TIMEOUT));
  }
}
