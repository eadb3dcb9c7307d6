package io.kodama.core.user;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.store.ProfileField;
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
   * @param username the name for the account that already has the external id; null to keep it
   * @param externalId the application's own id for the user; null if it has none
   * @param access the restrictions of a new account, and the least that an existing one must have
   * @param hasDisplayName false if the user's display name is the default
   * @param data the application data, or null if none was sent
   */
  record Request(
      NewUser user,
      @Nullable String username,
      @Nullable String externalId,
      AccountAccess access,
      boolean managed,
      @Nullable String email,
      boolean hasDisplayName,
      @Nullable JsonNode data,
      Map<ProfileField, String> details) {}

  /** When a request may return the account that has its username. */
  enum Reuse {
    NEVER,
    WITHOUT_EXTERNAL_ID,
    /** Also with a new external id, which the account receives. */
    LINK
  }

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
    /** The external id is new, and the caller did not ask to link an account. */
    NOT_LINKED,
    /** The account lacks a requested restriction. */
    LESS_RESTRICTED,
    /** Only the username identifies the account, and other requested values differ. */
    OTHER_PROFILE,
    /** A username must not give access to an administrator, a user manager or a bot. */
    PRIVILEGED,
    /** The account already has a different external id. */
    OTHER_EXTERNAL_ID
  }
}
