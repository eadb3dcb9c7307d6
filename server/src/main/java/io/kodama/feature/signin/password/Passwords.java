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
 * Hashes new passwords and verifies existing ones, normalized by {@link OpaqueString}. Hashes of
 * other forms, created by earlier versions, remain valid and are replaced at the next successful
 * check. Thread-safe and blocking; call only on virtual threads.
 */
public final class Passwords {

  private final PasswordHasher hasher;
  private final UserStore users;

  public Passwords(PasswordHasher hasher, UserStore users) {
    this.hasher = hasher;
    this.users = users;
  }

  /** The result of {@link #choose}. */
  public sealed interface Choice {
    record Chosen(String hash) implements Choice {}

    /** The password is too common. */
    record Common() implements Choice {}

    /** Too many passwords are being hashed. */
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
   * Verifies a password. Takes equally long for an unknown username.
   *
   * @param credentials null if the username is unknown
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
   * Returns the forms that may have been hashed before normalization was introduced: the raw input,
   * and NFD as some keyboards send it. Most passwords have no other form, so a wrong one needs no
   * second hash.
   */
  private static List<String> earlierForms(String password, String normal) {
    return Stream.of(password, Normalization.of(normal, Normalizer.Form.NFD))
        .filter(form -> !form.equals(normal))
        .distinct()
        .toList();
  }

  /** Skipped if the hasher is busy, because the next sign-in retries it. */
  private void storeAnew(Credentials credentials, String stored, String normal) {
    Optional<String> hash = hasher.hash(normal);
    hash.ifPresent(anew -> users.replaceHash(credentials.user().userId(), stored, anew));
  }
}
