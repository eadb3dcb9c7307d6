package io.kodama.app;

import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.DatabasePreflight;
import io.kodama.platform.preflight.PreflightSettings;
import io.kodama.platform.preflight.Requirement;
import io.kodama.platform.preflight.UnmetRequirement;
import io.kodama.platform.rabbit.RabbitPreflight;
import io.kodama.platform.redis.RedisClients;
import io.kodama.platform.redis.RedisPreflight;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The unmet requirements of a process's external services, and whether they prevent its start.
 * Every command runs the preflight before it migrates an external database.
 */
public record Preflight(boolean isNewDatabase, List<UnmetRequirement> unmet) {

  private static final Logger LOG = LoggerFactory.getLogger(Preflight.class);

  /**
   * Checks the database at {@code db.url}. Writes nothing.
   *
   * @throws StartupException if it does not respond within the timeout
   */
  public static Preflight run(Config config, Duration timeout) throws StartupException {
    DbConfig database = config.db().orElseThrow();
    DatabasePreflight.Result result =
        DatabaseStartup.await(database, timeout, () -> DatabasePreflight.run(database));
    return new Preflight(result.isNew(), withoutIgnored(config, result.unmet()));
  }

  /** Applies {@code preflight.ignore}. */
  public static List<UnmetRequirement> withoutIgnored(Config config, List<UnmetRequirement> unmet) {
    List<Requirement> ignored = config.get(PreflightSettings.IGNORED);
    return unmet.stream()
        .filter(
            found ->
                found.requirement().enforcement() == Requirement.Enforcement.ALWAYS
                    || !ignored.contains(found.requirement()))
        .toList();
  }

  /** Checks a cluster's Redis and RabbitMQ, and skips one that is unavailable. */
  public static List<UnmetRequirement> checkServices(Config config, @Nullable RedisClients redis) {
    List<UnmetRequirement> unmet =
        new ArrayList<>(RabbitPreflight.run(config.rabbitUrls(), config.serverName()));
    if (redis != null) {
      unmet.addAll(RedisPreflight.run(redis));
    }
    return withoutIgnored(config, unmet);
  }

  /**
   * Adds {@link #checkServices} for a command that must not wait for Redis, and may lack its
   * password.
   */
  public Preflight andReachableServices(Config config) {
    if (config.composition() != Composition.CLUSTER) {
      return this;
    }
    try (RedisClients redis =
        RedisClients.tryConnect(config.redisUrl(), config.redisSentinel()).orElse(null)) {
      return and(checkServices(config, redis));
    }
  }

  Preflight and(List<UnmetRequirement> others) {
    return new Preflight(isNewDatabase, Stream.concat(unmet.stream(), others.stream()).toList());
  }

  public boolean fails(Requirement requirement) {
    return unmet.stream().anyMatch(found -> found.requirement() == requirement);
  }

  public Preflight without(Requirement requirement) {
    return new Preflight(
        isNewDatabase, unmet.stream().filter(found -> found.requirement() != requirement).toList());
  }

  public boolean preventsStart() {
    return unmet.stream()
        .anyMatch(
            found ->
                switch (found.requirement().enforcement()) {
                  case ALWAYS -> true;
                  case NEW_DATABASE -> isNewDatabase;
                  case NEVER -> false;
                });
  }

  /** Throws the {@link #refusal} if a requirement prevents the start. */
  public Preflight enforce() throws StartupException {
    if (preventsStart()) {
      throw refusal();
    }
    return this;
  }

  /** Returns an error that lists every unmet requirement with its remedy. */
  public StartupException refusal() {
    return new StartupException(
        "These requirements are not met, so the database at db.url was not changed (see docs/admin/postgresql.md):"
            + unmet.stream().map(found -> "\n- " + found.describe()).collect(Collectors.joining()));
  }

  void logWarnings() {
    // The wait for the owner's first migration is normal, and has its own log entry.
    without(Requirement.CREATE_PRIVILEGE)
        .unmet
        .forEach(found -> LOG.warn("Unmet requirement {}", found.describe()));
  }
}
