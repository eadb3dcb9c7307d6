package io.kodama.feature.signin;

import io.kodama.core.store.TokenHash;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.RoomId;
import java.util.List;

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
}
