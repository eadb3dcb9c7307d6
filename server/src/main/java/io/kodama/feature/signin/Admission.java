package io.kodama.feature.signin;

import io.kodama.core.auth.Secrets;
import io.kodama.core.store.TokenHash;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.RoomId;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamConfig.Circle;
import io.kodama.platform.config.TeamConfig.Registration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** By what right somebody makes an account. */
public sealed interface Admission {

  /** Everybody may. */
  record Open() implements Admission {}

  /** Nobody administers the server yet: who comes first does. */
  record First() implements Admission {}

  /**
   * By an invitation, which costs one of its uses and leads into its rooms.
   *
   * @param adminsOnly whether only invitations from administrators are accepted
   */
  record Invited(TokenHash code, boolean adminsOnly) implements Admission {}

  /** What came of it. */
  sealed interface Outcome {

    /**
     * @param rooms that the user is in now
     */
    record Created(User user, List<RoomId> rooms) implements Outcome {}

    record NameTaken() implements Outcome {}

    /** The account at a provider that was to open the new one opens another. */
    record IdentityTaken() implements Outcome {}

    /** The right was none, or is none any more. */
    record NotAdmitted() implements Outcome {}
  }

  /**
   * By what right somebody may come now. Nobody is kept from a server that has no administrator.
   *
   * @param invite the code of an invitation, if any; who proves an address has one too
   */
  static Admission of(TeamConfig now, @Nullable String invite) {
    return of(now, invite, null);
  }

  /**
   * The same for who has an account elsewhere.
   *
   * @param email an address of theirs that somebody else has verified, if any
   */
  static Admission of(TeamConfig now, @Nullable String invite, @Nullable String email) {

    if (now.registration() == Registration.CLOSED) {
      return new First();
    }
    if (invite != null) {
      return new Invited(Secrets.hash(invite), now.invites() == Circle.ADMINS);
    }
    boolean open = now.emailDomains().isEmpty() || (email != null && now.admits(email));
    return now.registration() == Registration.OPEN && open ? new Open() : new First();
  }
}
