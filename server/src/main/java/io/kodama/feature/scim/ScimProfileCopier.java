package io.kodama.feature.scim;

import io.kodama.core.store.ProfileDetails;
import io.kodama.core.store.ProfileField;
import io.kodama.core.user.ProfileDetailsStore;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.Job;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Fills profiles from the SCIM attributes that a server of 0.4.0 or earlier stored. */
record ScimProfileCopier(Database database) {

  static final Job JOB = Job.of("scim-profiles", Duration.ofMinutes(5));

  private static final Sql LOCK_NOT_COPIED = Sql.of("lock_not_copied");
  private static final Sql MARK_COPIED = Sql.of("mark_copied");

  /** Returns false if no user was left. */
  boolean runBatch() {
    return database.transact(
        "copy SCIM attributes to profiles",
        connection -> {
          List<Long> users = LOCK_NOT_COPIED.on(connection).all(row -> row.getLong(1));
          if (users.isEmpty()) {
            return false;
          }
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
