package io.kodama.core.installation;

import io.kodama.model.FileId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Stores the identity in the table {@code installation}, so every backup and copy includes it.
 * Thread-safe and blocking.
 */
public record InstallationIdentityStore(Database database) {

  private static final Sql CREATE = Sql.of("create_identity");
  private static final Sql LIST = Sql.of("list_identity");
  private static final Sql PUT = Sql.of("put_values");
  private static final Sql DELETE = Sql.of("delete_values");

  private static final String PREFIX = "identity.";
  private static final String COPY = PREFIX + "copy.";
  private static final String INHERITED_FILES = COPY + "inherited-files";
  private static final String KEYSPACE = COPY + "keyspace";
  private static final String STARTED = "started";
  private static final String QUEUES_CLAIMED = "queues-claimed";

  /** Returns the identity, and creates it on first use. */
  public InstallationIdentity get() {
    Map<String, String> values = list();
    if (!values.containsKey(PREFIX + "id")) {
      database.query(CREATE).update();
      values = list();
    }
    boolean isCopy = values.containsKey(COPY + "id");
    String prefix = isCopy ? COPY : PREFIX;
    return new InstallationIdentity(
        Objects.requireNonNull(values.get(prefix + "id")),
        isCopy,
        "true".equals(values.get(prefix + "predates-id")),
        values.containsKey(prefix + STARTED));
  }

  /**
   * Gives a copy of a database a random ID. The original's identity remains stored.
   *
   * @param lastInheritedFile an ID above those of all existing files
   */
  public void assignNewId(long lastInheritedFile) {
    replace(
        COPY,
        Map.of(
            COPY + "id",
            HexFormat.of().toHexDigits(new SecureRandom().nextLong()),
            INHERITED_FILES,
            Long.toString(lastInheritedFile)));
  }

  public void restoreOriginalId() {
    replace(COPY, Map.of());
  }

  /**
   * Returns an action that writes the current identity back after the database's contents have been
   * replaced. It does nothing unless services are marked with that identity.
   */
  public Runnable preserve() {
    Map<String, String> values = list();
    return values.containsKey(PREFIX + STARTED) ? () -> replace(PREFIX, values) : () -> {};
  }

  public void markStarted(InstallationIdentity identity) {
    put(key(identity, STARTED), "true");
  }

  /** Records that an administrator has declared the ingest queues to be this installation's. */
  public void claimQueues(InstallationIdentity identity) {
    put(key(identity, QUEUES_CLAIMED), "true");
  }

  public boolean hasClaimedQueues(InstallationIdentity identity) {
    return database.installation().find(key(identity, QUEUES_CLAIMED)).isPresent();
  }

  /** Returns the Redis database number with plain channel names: 0, unless 0.5.0 stored another. */
  public int getPlainChannelDatabase() {
    return database
        .installation()
        .find(PREFIX + "plain-channel-database")
        .map(Integer::parseInt)
        .orElse(0);
  }

  /** Returns a test for files whose blobs may still belong to the original of this copy. */
  public Predicate<FileId> inheritedFiles() {
    long last = database.installation().find(INHERITED_FILES).map(Long::parseLong).orElse(0L);
    return file -> file.value() <= last;
  }

  public void claimFiles() {
    put(INHERITED_FILES, "0");
  }

  /** Writes nothing. A copy starts without a claim. */
  public Optional<FileStorageClaim> findFileStorage() {
    return database.installation().find(fileStorageKey()).map(FileStorageClaim::parse);
  }

  /** Stores the first claim. Returns false if another process was faster. */
  public boolean addFileStorage(FileStorageClaim claim) {
    return database
        .installation()
        .getOrSet(fileStorageKey(), claim.format())
        .equals(claim.format());
  }

  public void replaceFileStorage(FileStorageClaim claim) {
    put(fileStorageKey(), claim.format());
  }

  /** Lets the next server mark the storage that has the uploads. */
  public void forgetFileStorage() {
    replace(fileStorageKey(), Map.of());
  }

  private String fileStorageKey() {
    return (list().containsKey(COPY + "id") ? COPY : PREFIX) + "file-storage";
  }

  /** Returns false for a copy that has not claimed the Cassandra keyspace. */
  public boolean mayUseKeyspace(String keyspace) {
    Map<String, String> values = list();
    return !values.containsKey(COPY + "id") || keyspace.equals(values.get(KEYSPACE));
  }

  public void claimKeyspace(String keyspace) {
    put(KEYSPACE, keyspace);
  }

  private static String key(InstallationIdentity identity, String name) {
    return (identity.isCopy() ? COPY : PREFIX) + name;
  }

  private Map<String, String> list() {
    return database.query(LIST).toMap(row -> row.getString(1), row -> row.getString(2));
  }

  private void put(String key, String value) {
    replace(key, Map.of(key, value));
  }

  private void replace(String prefix, Map<String, String> values) {
    database.transact(
        "change the installation's identity",
        connection -> {
          DELETE.on(connection).set("prefix", prefix).update();
          return PUT.on(connection)
              .setTexts("keys", values.entrySet(), Map.Entry::getKey)
              .setTexts("values", values.entrySet(), Map.Entry::getValue)
              .update();
        });
  }
}
