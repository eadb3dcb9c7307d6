package io.kodama.core.user;

import io.kodama.core.user.UserStore.NewUser;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The result of creating users in bulk for an application. */
public sealed interface ProvisioningResult {

  /**
   * One requested user.
   *
   * @param externalId the application's own id for the user; null if it has none
   * @param access applies only if the user is new
   */
  record Request(NewUser user, @Nullable String externalId, AccountAccess access) {}

  /**
   * @param users in the order of the requests
   * @param created how many of them are new
   * @param access the restrictions of each user
   */
  record Done(List<User> users, int created, Map<UserId, AccountAccess> access)
      implements ProvisioningResult {}

  /** Nothing was stored, because this username belongs to an account that must not be returned. */
  record Conflict(String username, Reason reason) implements ProvisioningResult {}

  enum Reason {
    /** The caller asked to reject every existing username, or a group has the name. */
    EXISTS,
    /** A new external id must not give access to an administrator's or a bot's account. */
    PRIVILEGED,
    /** The account already has a different external id. */
    OTHER_EXTERNAL_ID
  }
}
