package io.kodama.feature.signin.oidc;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.core.user.VoteScope;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.NewIdentity;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.util.List;

/** Links an external identity to the account that SCIM provisioned for the same person. */
public record ScimLinkStore(Database database) {

  private static final Sql FIND_BY_USER_NAME = Sql.of("find_by_user_name");
  private static final Sql FIND_BY_EMAIL = Sql.of("find_by_email");
  private static final Sql FIND_BY_EXTERNAL_ID = Sql.of("find_by_external_id");
  private static final Sql LOCK_USER = Sql.of("lock_user");
  private static final Sql FIND_OTHER_LINK = Sql.of("find_other_link");
  private static final Sql RELEASE_IDENTITY = Sql.of("release_identity");

  /**
   * Links the identity if exactly one account matches, and that account is not an administrator's
   * and has no identity of this provider yet. Returns whether a link was created.
   */
  public boolean link(NewIdentity identity, ExternalIdentity.ScimKey key, Instant now) {
    List<UserId> matches =
        key.isEmail()
            ? find(FIND_BY_USER_NAME, SqlValues.nameKey(key.value()))
            : find(FIND_BY_EXTERNAL_ID, key.value());
    if (matches.isEmpty() && key.isEmail()) {
      matches = find(FIND_BY_EMAIL, key.value());
    }
    if (matches.size() != 1) {
      return false;
    }
    UserId user = matches.getFirst();
    return database.transact(
        "link a SCIM user",
        connection -> {
          if (!LOCK_USER.on(connection).set("user_id", user).exists()
              || FIND_OTHER_LINK
                  .on(connection)
                  .set("user_id", user)
                  .set("issuer", identity.issuer())
                  .set("provider", identity.provider())
                  .exists()) {
            return false;
          }
          RELEASE_IDENTITY
              .on(connection)
              .set("issuer", identity.issuer())
              .set("subject", identity.subject())
              .update();
          boolean linked = ExternalIdentityStore.insert(connection, user, identity, now);
          if (linked) {
            VoteScope.renew(connection, List.of(user));
            new AuditLogWriter(connection, new Actor(null, identity.provider(), ""), now)
                .add(Action.IDENTITY_LINKED, user.toString(), identity.provider());
          }
          return linked;
        });
  }

  private List<UserId> find(Sql sql, String value) {
    return database.query(sql).set("value", value).all(row -> new UserId(row.getLong(1)));
  }
}
