package io.kodama.feature.users;

import io.kodama.core.auth.RevocationCache;
import io.kodama.core.store.Actor;
import io.kodama.feature.users.UserAdminStore.EmailStatus;
import io.kodama.feature.users.UserAdminStore.Update;
import io.kodama.feature.users.UserAdminStore.UpdateResult;
import io.kodama.feature.users.UserErasure.DeleteResult;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Administers user accounts. A change of role or status takes effect in this process when the call
 * returns, and in all others within a second. Thread-safe and blocking.
 */
public record UserAdminService(
    UserAdminStore store,
    UsernameChanges usernames,
    List<Sql> erasureStatements,
    RevocationCache revocations,
    InstantSource clock) {

  public UserSearchStore.Result search(UserSearch search, @Nullable String cursor, int limit) {
    return new UserSearchStore(store.database()).search(search, cursor, limit);
  }

  /** Returns the addresses that are already in use, keyed in lowercase. */
  public Map<String, EmailStatus> findKnownEmails(Collection<String> emails, boolean sendsEmail) {
    return store.findEmailStatuses(emails, sendsEmail, clock.instant());
  }

  public UpdateResult update(UserId user, Update change, Actor actor) {
    return update(user, change, null, actor);
  }

  /** Also changes the username, unless it is null. */
  public UpdateResult update(UserId user, Update change, @Nullable String username, Actor actor) {
    UpdateResult outcome = usernames.update(user, change, username, actor);
    if (outcome instanceof UpdateResult.Done) {
      revocations.refresh();
    }
    return outcome;
  }

  /** Deletes a user's personal data. The user's messages are kept. */
  public DeleteResult delete(UserId user, Actor actor) {
    DeleteResult removed = erasure().delete(user, erasureStatements, actor, clock.instant());
    if (removed instanceof DeleteResult.Done) {
      revocations.refresh();
    }
    return removed;
  }

  /** Deletes all of a user's messages. Calling it again resumes an interrupted deletion. */
  public void deleteMessages(UserId user) {
    erasure().deleteMessages(user, clock.instant().truncatedTo(ChronoUnit.MILLIS));
  }

  /**
   * Removes a deleted user from the voters of all polls. {@link ErasureFollowUp} completes an
   * interrupted call.
   */
  public void eraseVoter(UserId user) {
    erasure().eraseVoter(user, clock.instant());
  }

  private UserErasure erasure() {
    return new UserErasure(store.database());
  }
}
