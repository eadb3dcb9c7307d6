package io.kodama.platform.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The complete, validated configuration.
 *
 * @param searchDir the search index of this process, which must not be shared
 * @param filesDir empty if there is no folder for uploaded files
 * @param heifDecoders external HEIF decoders, of which the first available one is used
 * @param s3 empty if files are stored only in a folder
 * @param filesRemovedTtl how long the blobs of deleted files are kept
 * @param db empty in embedded mode, which starts its own database
 * @param standby a read replica, used for the queries that it can serve
 * @param cassandra empty if PostgreSQL stores all messages
 * @param redisUrl empty in embedded mode
 * @param redisSentinel the password is empty if the Sentinels require none
 * @param rabbitUrls empty in embedded mode
 * @param team the server-wide settings that administrators cannot change
 * @param providers the identity providers for single sign-on
 */
public record Config(
    Composition composition,
    Set<ServerRole> roles,
    String serverName,
    Path dataDir,
    BackupConfig backup,
    Optional<Path> filesDir,
    List<String> heifDecoders,
    Optional<S3Config> s3,
    Path searchDir,
    Duration filesRemovedTtl,
    LogFormat logFormat,
    HttpConfig http,
    Optional<DbConfig> db,
    Optional<DbConfig> standby,
    Optional<CassandraConfig> cassandra,
    String redisUrl,
    ServiceCredentials redisSentinel,
    List<String> rabbitUrls,
    IngestConfig ingest,
    WorkerConfig worker,
    PresenceConfig presence,
    GatewayConfig gateway,
    LiveConfig live,
    AuthConfig auth,
    PushConfig push,
    Optional<MailConfig> mail,
    TeamOverrides team,
    TracingConfig tracing,
    List<OpenIdProviderConfig> providers) {

  public Config {
    List<String> problems = new ArrayList<>();
    if (roles.isEmpty()) {
      problems.add("roles: at least one of gateway, api, worker, push is needed");
    }
    if (composition == Composition.EMBEDDED && roles.size() < ServerRole.values().length) {
      problems.add(
          "roles: one process with everything inside runs all roles; set composition to cluster to"
              + " divide them");
    }
    if (composition == Composition.CLUSTER) {
      if (db.isEmpty()) {
        problems.add("db.url: a cluster needs a PostgreSQL");
      }
      if (redisUrl.isEmpty()) {
        problems.add("redis.url: a cluster needs a Redis");
      }
      if (rabbitUrls.isEmpty()) {
        problems.add("rabbit.urls: a cluster needs a RabbitMQ");
      }
    }
    push.apns().ifPresent(apns -> require(problems, "push.apns", apns));
    push.webhook()
        .filter(webhook -> webhook.secret().length() < 16)
        .ifPresent(
            _ -> problems.add("push.webhook-secret: push.webhook-url needs one of 16 characters"));
    s3.ifPresent(store -> requireKeys(problems, "files.s3.bucket", store));
    backup.s3().ifPresent(store -> requireKeys(problems, "backup.s3.bucket", store));
    if (composition == Composition.CLUSTER && backup.at().isPresent()) {
      problems.add(
          "backup.at: only one process with everything inside backs itself up; for a cluster see"
              + " 'Backup and restore' in docs/operations.md");
    }
    mail.ifPresent(server -> require(problems, server, http));
    if (mail.isEmpty() && team.emailDomains().filter(domains -> !domains.isEmpty()).isPresent()) {
      problems.add("team.email-domains: needs mail.host, as addresses are proved by a letter");
    }
    if (!problems.isEmpty()) {
      throw new ConfigException(problems);
    }
  }

  private static void requireKeys(List<String> problems, String key, S3Config store) {
    if (store.credentials() != S3Config.CredentialSource.KEYS) {
      if (!(store.accessKey() + store.secretKey() + store.sessionToken()).isEmpty()) {
        problems.add(
            "%s: files.s3.credentials is %s, which uses no keys; remove files.s3.access-key, files.s3.secret-key and files.s3.session-token"
                .formatted(key, store.credentials().settingValue()));
      }
    } else if (store.accessKey().isEmpty() || store.secretKey().isEmpty()) {
      problems.add(
          key
              + ": needs files.s3.access-key and files.s3.secret-key too, or an IAM role in files.s3.credentials");
    }
  }

  private static void require(List<String> problems, String keys, PushConfig.Apns apns) {
    if (apns.keyId().isEmpty() || apns.teamId().isEmpty() || apns.topic().isEmpty()) {
      problems.add(
          "%s-key-file: needs %s-key-id, %s-team-id and %s-topic too"
              .formatted(keys, keys, keys, keys));
    }
  }

  private static void require(List<String> problems, MailConfig mail, HttpConfig http) {
    if (mail.from().isEmpty()) {
      problems.add("mail.from: mail.host needs an address that letters come from");
    }
    if (http.publicUrl().isEmpty()) {
      problems.add("http.public-url: mail.host needs it, for the links in letters");
    }
  }

  /** Omits URLs that can contain passwords. */
  @Override
  public String toString() {
    return "Config[composition=%s, roles=%s, serverName=%s, dataDir=%s, http=%s]"
        .formatted(composition, roles, serverName, dataDir, http);
  }

  private static Optional<Path> filesDir(Path configured, Composition composition, Path dataDir) {
    if (!configured.toString().isEmpty()) {
      return Optional.of(configured);
    }
    return composition == Composition.EMBEDDED
        ? Optional.of(dataDir.resolve("files"))
        : Optional.empty();
  }

  /** Includes the server name, because cluster nodes may share the data folder. */
  private static Path searchDir(Path configured, Path dataDir, String serverName) {
    return configured.toString().isEmpty()
        ? dataDir.resolve("search").resolve(serverName)
        : configured;
  }

  static Config of(SettingValues v, Collection<OpenIdProviderSettings> providers) {
    Path dataDir = v.get(ProcessSettings.DATA_DIR);
    String dbUrl = v.get(ServiceSettings.DB_URL);
    String readUrl = v.get(ServiceSettings.DB_READ_URL);
    List<ServerRole> roles = v.get(ProcessSettings.ROLES);
    ServiceCredentials redis =
        new ServiceCredentials(
            v.get(ServiceSettings.REDIS_USER), v.get(ServiceSettings.REDIS_PASSWORD));
    ServiceCredentials rabbit =
        new ServiceCredentials(
            v.get(ServiceSettings.RABBIT_USER), v.get(ServiceSettings.RABBIT_PASSWORD));
    Optional<CassandraConfig> cassandra =
        v.get(ProcessSettings.COMPOSITION) == Composition.CLUSTER
            ? CassandraSettings.read(v)
            : Optional.empty();
    WorkerConfig worker =
        new WorkerConfig(
            v.get(IngestSettings.WORKER_BATCH_DRAFTS),
            v.get(IngestSettings.WORKER_PREFETCH_FRAMES),
            v.get(IngestSettings.WORKER_HEARTBEAT));
    return new Config(
        v.get(ProcessSettings.COMPOSITION),
        roles.isEmpty() ? EnumSet.noneOf(ServerRole.class) : EnumSet.copyOf(roles),
        v.get(ProcessSettings.SERVER_NAME),
        dataDir,
        BackupSettings.read(v, dataDir),
        filesDir(v.get(ProcessSettings.FILES_DIR), v.get(ProcessSettings.COMPOSITION), dataDir),
        v.get(ProcessSettings.FILES_HEIF_DECODER),
        FileSettings.read(v, dataDir),
        searchDir(v.get(ProcessSettings.SEARCH_DIR), dataDir, v.get(ProcessSettings.SERVER_NAME)),
        v.get(ProcessSettings.FILES_REMOVED_TTL),
        v.get(ProcessSettings.LOG_FORMAT),
        HttpSettings.read(v, dataDir),
        dbUrl.isEmpty() ? Optional.empty() : Optional.of(ServiceSettings.read(v, dbUrl)),
        readUrl.isEmpty() ? Optional.empty() : Optional.of(ServiceSettings.read(v, readUrl)),
        cassandra,
        redis.addTo(v.get(ServiceSettings.REDIS_URL)),
        new ServiceCredentials(
            v.get(ServiceSettings.REDIS_SENTINEL_USER),
            v.get(ServiceSettings.REDIS_SENTINEL_PASSWORD)),
        v.get(ServiceSettings.RABBIT_URLS).stream().map(rabbit::addTo).toList(),
        IngestSettings.read(v),
        cassandra.filter(CassandraConfig::takesNew).isPresent() ? worker.forCassandra() : worker,
        new PresenceConfig(
            v.get(GatewaySettings.PRESENCE_LEASE), v.get(GatewaySettings.PRESENCE_GRACE)),
        GatewaySettings.read(v),
        LiveSettings.read(v),
        AuthSettings.read(v, dataDir),
        PushSettings.read(v),
        MailSettings.read(v),
        TeamSettings.read(v),
        new TracingConfig(
            v.get(ProcessSettings.TRACING_ENDPOINT), v.get(ProcessSettings.TRACING_ONE_IN)),
        providers.stream().map(provider -> provider.read(v)).toList());
  }
}
