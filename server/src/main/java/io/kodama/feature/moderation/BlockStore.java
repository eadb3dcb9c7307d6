package io.kodama.feature.moderation;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.time.Instant;
import java.util.List;

/** The users that each user has blocked. */
public record BlockStore(Database database) {
  static final Sql ERASE_USER = Sql.of("erase_user");
  private static final Sql INSERT = Sql.of("insert_block");
  private static final Sql DELETE = Sql.of("delete_block");
  private static final Sql LIST = Sql.of("list_blocked_users");

  /** Blocks or unblocks another user. Returns whether that changed anything. */
  public boolean set(UserId user, UserId other, boolean blocked, Actor by, Instant now) {
    return database.transact(
        "change a block of user " + user,
        connection -> {
          boolean changed =
              (blocked ? INSERT : DELETE)
                  .on(connection)
                  .set("user_id", user)
                  .set("blocked_id", other)
                  .updateAny();
          if (changed) {
            new AuditLogWriter(connection, by, now)
                .add(blocked ? Action.USER_BLOCKED : Action.USER_UNBLOCKED, other.toString());
          }
          return changed;
        });
  }

  /** Returns the blocked users that the user may see, most recently blocked first. */
  List<User> list(UserId user) {
    return database.query(LIST).set("viewer", user).all(UserStore::readUser);
  }
}
