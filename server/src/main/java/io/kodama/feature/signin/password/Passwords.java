package io.kodama.feature.signin.password;

import io.kodama.core.auth.OpaqueString;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.Credentials;
import io.kodama.feature.signin.password.PasswordHasher.Verdict;
import io.kodama.model.Normalization;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses passwords and checks them, in the form of {@link OpaqueString}. Hashes that were made of
 * another form, as earlier versions did, are still good, and replaced when they are met.
 * Thread-safe; blocks; virtual threads only.
 */
public final class Passwords {

  private final PasswordHasher hasher;
  private final UserStore users;

  public Passwords(PasswordHasher hasher, UserStore users) {
    this.hasher = hasher;
    this.users = users;
  }

  /** What came of {@link #choose}. */
  public sealed interface Choice {
    record Chosen(String hash) implements Choice {}

    /** It is among the first that anybody would try. */
    record Common() implements Choice {}

    /** Too many passwords are being hashed at the moment. */
    record Busy() implements Choice {}
  }

  public Choice choose(String password, String username) {
    String normal = OpaqueString.of(password);
    if (CommonPasswords.has(normal, username)) {
      return new Choice.Common();
    }
    return hasher.hash(normal).<Choice>map(Choice.Chosen::new).orElseGet(Choice.Busy::new);
  }

  /**
   * Whether this is the password. It takes as long for a name that nobody has.
   *
   * @param credentials null when nobody has the name
   */
  public Verdict check(String password, @Nullable Credentials credentials) {
    String stored = credentials == null ? null : credentials.passwordHash();
    String normal = OpaqueString.of(password);
    Verdict verdict = hasher.verify(normal, stored);
    for (String form : earlierForms(password, normal)) {
      if (verdict != Verdict.DIFFERS) {
        break;
      }
      verdict = hasher.verify(form, stored);
      if (verdict == Verdict.MATCHES && credentials != null && stored != null) {
        storeAnew(credentials, stored, normal);
      }
    }
    return verdict;
  }

  /**
   * What may have been hashed before there was one form: what was typed now, and the same with
   * letters and marks apart, as some keyboards send it. For most passwords there is no other, and a
   * wrong one costs no second hash.
   */
  private static List<String> earlierForms(String password, String normal) {
    return Stream.of(password, Normalization.of(normal, Normalizer.Form.NFD))
        .filter(form -> !form.equals(normal))
        .distinct()
        .toList();
  }

  /** Not now when too many others wait: the next sign-in does it as well. */
  private void storeAnew(Credentials credentials, String stored, String normal) {
    Optional<String> hash = hasher.hash(normal);
    hash.ifPresent(anew -> users.replaceHash(credentials.user().userId(), stored, anew));
  }
}
