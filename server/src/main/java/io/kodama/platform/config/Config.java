package io.kodama.platform.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The complete, validated configuration.
 *
 * @param filesDir empty if there is no folder for uploaded files
 * @param db empty in embedded mode, which starts its own database
 * @param standby a read replica, used for the queries that it can serve
 * @param dbTimeout also applies to the database of embedded mode
 * @param team the server-wide settings that administrators cannot change
 * @param groups the values of the settings that other packages declare; see {@link #get}
 * @param fixed the values from the file, the environment and flags, for {@link RuntimeConfig}
 */
public record Config(
    Composition composition,
    Set<ServerRole> roles,
    String serverName,
    Path dataDir,
    Optional<Path> filesDir,
    LogFormat logFormat,
    HttpConfig http,
    Optional<DbConfig> db,
    Optional<DbConfig> standby,
    Duration dbTimeout,
    PresenceConfig presence,
    GatewayConfig gateway,
    AuthConfig auth,
    TeamOverrides team,
    TracingConfig tracing,
    Map<SettingsGroup<?>, Object> groups,
    SettingValues fixed) {

  /** Returns the value of a group of settings. */
  @SuppressWarnings("unchecked") // a group's value has the type that its reader returns
  public <T> T get(SettingsGroup<T> group) {
    return (T) Objects.requireNonNull(groups.get(group), "the group is not in SettingsCatalog");
  }

  /** Returns the Redis URL with its credentials, or an empty text. Reads the secret files. */
  public String redisUrl() {
    return new ServiceLogins(fixed).redisUrl();
  }

  /** Like {@link #redisUrl}, for the optional Redis Cluster of the live events. */
  public String redisLiveUrl() {
    return new ServiceLogins(fixed).redisLiveUrl();
  }

  /** Returns the Sentinels' credentials, whose password may be empty. Reads the secret files. */
  public ServiceCredentials redisSentinel() {
    return new ServiceLogins(fixed).redisSentinel();
  }

  /**
   * Returns a view of the RabbitMQ URLs with their credentials. Each use reads the secret files, so
   * do not keep a copy.
   */
  public List<String> rabbitUrls() {
    return new ReloadingList<>(new ServiceLogins(fixed)::rabbitUrls);
  }

  Config withGroups(Map<SettingsGroup<?>, Object> replaced) {
    return new Config(
        composition,
        roles,
        serverName,
        dataDir,
        filesDir,
        logFormat,
        http,
        db,
        standby,
        dbTimeout,
        presence,
        gateway,
        auth,
        team,
        tracing,
        Collections.unmodifiableMap(replaced),
        fixed);
  }

  private void validate() {
    List<String> problems = new ArrayList<>();
    if (roles.isEmpty()) {
      problems.add("roles: at least one of gateway, api, worker, push is required");
    }
    if (composition == Composition.EMBEDDED && roles.size() < ServerRole.values().length) {
      problems.add(
          "roles: an embedded server runs all roles; set composition to cluster to split them"
              + " across processes");
    }
    if (composition == Composition.STANDALONE && roles.size() < ServerRole.values().length) {
      problems.add(
          "roles: a standalone server runs all roles; set composition to cluster to split them");
    }
    if (composition == Composition.STANDALONE && db.isEmpty()) {
      problems.add("db.url: a standalone server requires PostgreSQL");
    }
    if (composition == Composition.CLUSTER) {
      if (db.isEmpty()) {
        problems.add("db.url: a cluster requires PostgreSQL");
      }
      if (fixed.get(ServiceSettings.REDIS_URL).isEmpty()) {
        problems.add("redis.url: a cluster requires Redis");
      }
      if (fixed.get(ServiceSettings.RABBIT_URLS).isEmpty()) {
        problems.add("rabbit.urls: a cluster requires RabbitMQ");
      }
    }
    groups.keySet().forEach(group -> group.validate(this, problems));
    if (!problems.isEmpty()) {
      throw new ConfigException(problems);
    }
  }

  /** Omits URLs that can contain passwords. */
  @Override
  public String toString() {
    return "Config[composition=%s, roles=%s, serverName=%s, dataDir=%s, http=%s]"
        .formatted(composition, roles, serverName, dataDir, http);
  }

  private static Optional<Path> filesDir(SettingValues v) {
    Optional<Path> configured = v.findPath(ProcessSettings.FILES_DIR);
    return configured.isEmpty() && v.get(ProcessSettings.COMPOSITION) != Composition.CLUSTER
        ? Optional.of(v.dataDir().resolve("files"))
        : configured;
  }

  static Config of(SettingValues v, List<SettingsSection> sections) {
    List<ServerRole> roles = v.get(ProcessSettings.ROLES);
    ServiceLogins logins = new ServiceLogins(v);
    logins.validate();
    Map<SettingsGroup<?>, Object> groups = new LinkedHashMap<>();
    for (SettingsSection section : sections) {
      if (section instanceof SettingsGroup<?> group) {
        groups.put(group, v.get(group));
      }
    }
    Config config =
        new Config(
            v.get(ProcessSettings.COMPOSITION),
            roles.isEmpty() ? EnumSet.noneOf(ServerRole.class) : EnumSet.copyOf(roles),
            v.get(ProcessSettings.SERVER_NAME),
            v.dataDir(),
            filesDir(v),
            v.get(ProcessSettings.LOG_FORMAT),
            HttpSettings.read(v),
            logins.primary(),
            logins.standby(),
            v.get(ServiceSettings.DB_TIMEOUT),
            new PresenceConfig(
                v.get(GatewaySettings.PRESENCE_LEASE), v.get(GatewaySettings.PRESENCE_GRACE)),
            GatewaySettings.read(v),
            AuthSettings.read(v),
            TeamSettings.read(v),
            new TracingConfig(
                v.get(ProcessSettings.TRACING_ENDPOINT), v.get(ProcessSettings.TRACING_ONE_IN)),
            Collections.unmodifiableMap(groups),
            v);
    config.validate();
    return config;
  }
}
