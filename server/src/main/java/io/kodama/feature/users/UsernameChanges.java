package io.kodama.feature.users;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.UserId;
import java.time.InstantSource;
import java.util.Collection;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Changes usernames, and explains a refusal with an {@link ApiException}. Thread-safe and blocking.
 */
public final class UsernameChanges {
  private final UsernameStore store;

  public UsernameChanges(
      ChatDatabase database, Collection<String> configuredAdmins, InstantSource clock) {
    this.store = new UsernameStore(database, configuredAdmins, clock);
  }

  void changeOwn(UserId user, String username, Actor by) {
    try {
      store.changeOwn(user, username, by);
    } catch (UsernameStore.RefusedException e) {
      throw explain(e);
    }
  }

  /** Applies an administrator's update, together with the username unless that is null. */
  public UserAdminStore.UpdateResult update(
      UserId user, UserAdminStore.Update update, @Nullable String username, Actor by) {
    return withStore(usernames -> usernames.update(user, update, username, by));
  }

  /** Runs an operation that may change usernames, and explains its refusal. */
  public <T> T withStore(Function<UsernameStore, T> operation) {
    try {
      return operation.apply(store);
    } catch (UsernameStore.RefusedException e) {
      throw explain(e);
    }
  }

  private static ApiException explain(UsernameStore.RefusedException e) {
    return switch (e.refusal) {
      case UNKNOWN_USER -> ApiException.notFound("user");
      case INVALID -> RequestFields.invalidUsername();
      case BOT -> ApiException.invalid("username cannot be changed for a bot. Create another bot.");
      case CONFIGURED ->
          ApiException.notAllowed(
              "The username cannot be changed while auth.admins lists it. Remove it from the configuration first.");
      case TAKEN ->
          ApiException.of(
              ApiException.Code.USERNAME_TAKEN,
              "This username is taken or reserved. Choose another username.");
      case LIMIT ->
          ApiException.notAllowed(
              "You can choose at most %d new usernames in %d days. Ask an administrator."
                  .formatted(UsernameStore.MAX_OWN_CHANGES, UsernameStore.PERIOD.toDays()));
    };
  }
}
