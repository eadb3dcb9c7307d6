package io.kodama.feature.signin;

import io.kodama.core.auth.SignInTickets;
import io.kodama.core.auth.SignInTickets.Purpose;
import io.kodama.core.store.TokenHash;
import io.kodama.feature.signin.session.PendingSignIn;
import java.util.Map;
import java.util.Optional;

/**
 * A password reset that waits for a second factor. It travels in a ticket, whose holder has just
 * chosen the password and therefore learns nothing from its hash.
 *
 * @param link the hash of the reset link's code
 */
record PendingReset(PendingSignIn signIn, TokenHash link, String passwordHash) {

  private static final String LINK = "link";
  private static final String PASSWORD_HASH = "password_hash";

  String toTicket(SignInTickets tickets) {
    return signIn.toTicket(
        tickets, Purpose.RESET, Map.of(LINK, link.value(), PASSWORD_HASH, passwordHash));
  }

  static Optional<PendingReset> fromTicket(SignInTickets tickets, String ticket) {
    return tickets
        .read(Purpose.RESET, ticket)
        .map(
            claims ->
                new PendingReset(
                    PendingSignIn.of(claims),
                    new TokenHash(String.valueOf(claims.get(LINK))),
                    String.valueOf(claims.get(PASSWORD_HASH))));
  }

  /** Omits the hashes. */
  @Override
  public String toString() {
    return "PendingReset[]";
  }
}
