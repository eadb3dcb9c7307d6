package io.kodama.feature.signin;

import io.kodama.core.auth.Secrets;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.store.TokenHash;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.invitations.InvitationPolicy;
import io.kodama.model.RoomId;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamConfig.RegistrationPolicy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The authorization under which an account is registered. */
public sealed interface RegistrationGrant {

  /** Registration is open to everyone. */
  record Open() implements RegistrationGrant {}

  /**
   * The server has no administrator yet, so the first user becomes one.
   *
   * @param email the address that the operator entered at setup, or null
   */
  record FirstUser(@Nullable String email) implements RegistrationGrant {

    public FirstUser() {
      this(null);
    }
  }

  /** An invitation. Registering consumes one of its uses and joins its rooms. */
  record Invited(TokenHash code, InvitationPolicy policy) implements RegistrationGrant {

    static Invited of(TeamSettingsService team, String code) {
      return new Invited(
          Secrets.hash(code), InvitationPolicy.of(team.permissions(), team.current()));
    }
  }

  /** The result of a registration. */
  sealed interface Outcome {

    /**
     * The account was created.
     *
     * @param rooms the rooms that the user has joined
     */
    record Created(User user, List<RoomId> rooms) implements Outcome {}

    record NameTaken() implements Outcome {}

    /** The external identity is already linked to another account. */
    record IdentityTaken() implements Outcome {}

    /** The invited address belongs to an active account. */
    record AccountExists() implements Outcome {}

    /** The grant is invalid or no longer valid. */
    record NotAllowed() implements Outcome {}
  }

  /**
   * Returns the grant under which a user may register now. On a server without an administrator,
   * {@link SetupGuard} decides instead of the registration mode.
   *
   * @param invite an invitation code, or null; email verification also uses one
   */
  static RegistrationGrant of(TeamSettingsService team, @Nullable String invite) {
    return of(team, invite, null);
  }

  /**
   * Returns the grant for a user with an external identity.
   *
   * @param email the address verified by the identity provider, or null
   */
  static RegistrationGrant of(
      TeamSettingsService team, @Nullable String invite, @Nullable String email) {

    TeamConfig settings = team.current();
    if (settings.registration() == RegistrationPolicy.CLOSED) {
      return new FirstUser();
    }
    if (invite != null) {
      return Invited.of(team, invite);
    }
    boolean open =
        settings.emailDomains().isEmpty() || (email != null && settings.allowsEmail(email));
    return settings.registration() == RegistrationPolicy.OPEN && open
        ? new Open()
        : new FirstUser();
  }
}
