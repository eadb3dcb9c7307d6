package io.kodama.app.backup;

import io.kodama.app.backup.BackupStorage.StoredObject;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Lists the backups that may expire, because later backups of this database supersede them. The
 * list is stored in the database itself. An empty or restored database therefore does not list the
 * backups that have the data it lacks. Blocks.
 */
record BackupCatalog(Database database) {

  private static final String STARTED_KEY = "backup.catalog";
  private static final String FULL_ARCHIVES_KEY = "backup.full-archives";
  private static final String UPLOAD_SECRET_KEY = "backup.upload-secret";
  private static final String ENTRY_PREFIX = "backup.written.";
  private static final Sql LIST = Sql.of("list_backups");
  private static final Sql REMOVE = Sql.of("remove_backup");
  private static final Sql WAS_IN_USE_AT = Sql.of("was_in_use_at");

  /**
   * On the first call for a database, adds the backups from the time in which it was used. Releases
   * up to 0.3.0 kept no catalog. The time is no proof, so the newest backup is never added.
   */
  void adoptOnce(List<StoredObject> oldestFirst) {
    if (database.installation().find(STARTED_KEY).isPresent()) {
      return;
    }
    for (StoredObject backup : oldestFirst.subList(0, Math.max(0, oldestFirst.size() - 1))) {
      if (database
          .query(WAS_IN_USE_AT)
          .set("time", backup.modifiedAt())
          .single(row -> row.getBoolean(1))) {
        add(backup.name(), 0);
      }
    }
    database.installation().getOrSet(STARTED_KEY, "true");
  }

  /**
   * Adds a stored backup. If it lacks more uploads than the previous one, removes that entry and
   * returns its name.
   */
  Optional<String> add(String name, long missingUploads) {
    Optional<String> moreComplete =
        entries().entrySet().stream()
            .max(Map.Entry.comparingByKey())
            .filter(previous -> previous.getValue() < missingUploads)
            .map(Map.Entry::getKey);
    moreComplete.ifPresent(this::remove);
    database.installation().getOrSet(ENTRY_PREFIX + name, String.valueOf(missingUploads));
    return moreComplete;
  }

  /**
   * Returns false for an installation that predates deduplication, whose scripts may copy only the
   * archive.
   */
  boolean deduplicatesByDefault() {
    return database.installation().find(FULL_ARCHIVES_KEY).isEmpty();
  }

  /**
   * Returns the secret from which the ids of stored uploads are derived. A restored database has
   * the same one.
   */
  String uploadSecret() {
    return database.installation().getOrSet(UPLOAD_SECRET_KEY, UUID.randomUUID().toString());
  }

  void remove(String name) {
    database.query(REMOVE).set("name", name).update();
  }

  Set<String> names() {
    return entries().keySet();
  }

  private Map<String, Long> entries() {
    return database.query(LIST).toMap(row -> row.getString(1), row -> row.getLong(2));
  }
}
