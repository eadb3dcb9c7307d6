package io.kodama.feature.scim;

import io.kodama.core.store.ProfileDetails;
import io.kodama.core.store.ProfileField;
import io.kodama.core.user.ProfileDetailsStore;
import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Fills profiles from the SCIM attributes that a server of 0.4.0 or earlier stored. */
record ScimProfileCopier(Database database, ItemGuard guard) {

  static final Job JOB =
      Job.of("scim-profiles", Duration.ofMinutes(5)).skipping(TextKey.SKIPPED_PROFILE);

  private static final Sql LIST_NOT_COPIED = Sql.of("list_not_copied");
  private static final Sql LOCK_USERS = Sql.of("lock_users_to_copy");
  private static final Sql MARK_COPIED = Sql.of("mark_copied");

  /** Returns false if no user was left. */
  boolean runBatch() {
    List<Long> users = database.query(LIST_NOT_COPIED).all(row -> row.getLong(1));
    guard.run(
        users,
        user -> "user " + user,
        this::copy,
        skipped -> database.query(MARK_COPIED).setLongs("user_ids", skipped, id -> id).exists());
    return !users.isEmpty();
  }

  private void copy(List<Long> users) {
    database.transact(
        "copy SCIM attributes to profiles",
        connection -> {
          LOCK_USERS.on(connection).setLongs("user_ids", users, id -> id).exists();
          Map<UserId, Map<ProfileField, String>> details =
              MARK_COPIED
                  .on(connection)
                  .setLongs("user_ids", users, id -> id)
                  .toMap(
                      row -> new UserId(row.getLong(1)),
                      row -> ScimUser.details(ScimJson.parse(row.getString(2))));
          new ProfileDetailsStore(connection).sync(ProfileDetails.Source.SCIM, details);
          return true;
        });
  }
}
