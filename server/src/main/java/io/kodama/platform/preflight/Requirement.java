package io.kodama.platform.preflight;

import java.util.Locale;

/** A condition that an external service must meet, and the remedy if it does not. */
public enum Requirement {
  VERSION(Enforcement.NEW_DATABASE, "Upgrade to PostgreSQL 15 or newer."),
  ENCODING(
      Enforcement.NEW_DATABASE,
      "Create the database with ENCODING 'UTF8' TEMPLATE template0. Copy existing data there with pg_dump."),
  FSYNC(
      Enforcement.NEW_DATABASE,
      "Set fsync = on. If the provider's storage makes commits durable without it, add fsync to preflight.ignore."),
  FULL_PAGE_WRITES(
      Enforcement.NEW_DATABASE,
      "Set full_page_writes = on. If the storage never writes a partial page, add full_page_writes to preflight.ignore."),
  WRITABLE(
      Enforcement.NEW_DATABASE,
      "Point db.url at the primary, and set default_transaction_read_only = off."),
  POOLING(
      Enforcement.ALWAYS,
      "Set pool_mode = session for Kodama's database or user, or connect to PostgreSQL directly."),
  CONNECTIONS(
      Enforcement.NEVER,
      "Lower db.pool-size, or raise max_connections and the CONNECTION LIMIT of the role and the database."),
  SCHEMA(
      Enforcement.ALWAYS,
      "Give Kodama its own schema with deploy/postgres/roles.sql and --set=schema=NAME, or its own database."),
  /** A server waits for the owner to migrate. */
  CREATE_PRIVILEGE(
      Enforcement.NEVER,
      "Run `kodama migrate` as the schema's owner, or grant CREATE on the schema to db.user."),
  PRIVILEGES(
      Enforcement.NEVER,
      "Run deploy/postgres/roles.sql again, or grant SELECT, INSERT, UPDATE and DELETE on the tables, USAGE on the sequences and EXECUTE on the functions."),
  TRIGGERS(
      Enforcement.NEW_DATABASE,
      "Set session_replication_role = origin, and run ALTER TABLE NAME ENABLE TRIGGER ALL for any listed table."),
  LOGGED_TABLES(Enforcement.NEVER, "Run ALTER TABLE NAME SET LOGGED for each of them."),
  SEQUENCES(Enforcement.NEVER, "Run `kodama migrate` as the schema's owner, which advances them."),
  REDIS_VERSION(Enforcement.NEVER, "Upgrade to Redis 7 or newer, or to Valkey."),
  REDIS_EVICTION(Enforcement.NEVER, "Set maxmemory-policy noeviction."),
  RABBITMQ_VERSION(Enforcement.NEVER, "Upgrade to RabbitMQ 3.10 or newer."),
  RABBITMQ_PERMISSIONS(
      Enforcement.NEVER,
      "Grant the permissions in docs/admin/shared-services.md with rabbitmqctl set_permissions."),
  CASSANDRA_COMMITLOG(Enforcement.NEVER, "Set commitlog_sync to batch or group on every node.");

  /** When an unmet requirement prevents the start. Otherwise it is a health problem. */
  public enum Enforcement {
    /** Continuing could destroy data, so {@code preflight.ignore} has no effect. */
    ALWAYS,
    NEW_DATABASE,
    NEVER
  }

  private final Enforcement enforcement;
  private final String remedy;

  Requirement(Enforcement enforcement, String remedy) {
    this.enforcement = enforcement;
    this.remedy = remedy;
  }

  public Enforcement enforcement() {
    return enforcement;
  }

  public String remedy() {
    return remedy;
  }

  /** Returns the name in messages and in {@code preflight.ignore}. */
  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }
}
