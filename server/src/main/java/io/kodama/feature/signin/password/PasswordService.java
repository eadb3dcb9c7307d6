package io.kodama.feature.signin.password;

import io.kodama.core.auth.OpaqueString;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.Credentials;
import io.kodama.feature.signin.password.PasswordHasher.Verdict;
import io.kodama.model.Normalization;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hashes new passwords and verifies existing ones, normalized by {@link OpaqueString}. Hashes of
 * other forms, created by earlier versions, remain valid and are replaced at the next successful
 * check. Thread-safe and blocking; call only on virtual threads.
 */
public record PasswordService(PasswordHasher hasher, UserStore users, IntSupplier minLength) {

  /** The result of {@link #hashNewPassword}. */
  public sealed interface HashResult {
    record Hashed(String hash) implements HashResult {}

    /** The password is shorter than the sign-in policy allows. */
    record TooShort(int minLength) implements HashResult {
      public String reason() {
        return "The password is too short. Use at least %d characters.".formatted(minLength);
      }
    }

    /** The password is too common. */
    record TooCommon() implements HashResult {}

    /** Too many passwords are being hashed. */
    record Busy() implements HashResult {}
  }

  public HashResult hashNewPassword(String password, String username) {
    String normalized = OpaqueString.normalize(password);
    int min = minLength.getAsInt();
    if (normalized.codePointCount(0, normalized.length()) < min) {
      return new HashResult.TooShort(min);
    }
    if (CommonPasswords.isCommon(normalized, username)) {
      return new HashResult.TooCommon();
    }
    return hasher
        .hash(normalized)
        .<HashResult>map(HashResult.Hashed::new)
        .orElseGet(HashResult.Busy::new);
  }

  /**
   * Verifies a password. Takes equally long for an unknown username.
   *
   * @param credentials null if the username is unknown
   */
  public Verdict verify(String password, @Nullable Credentials credentials) {
    String stored = credentials == null ? null : credentials.passwordHash();
    String normalized = OpaqueString.normalize(password);
    Verdict verdict = hasher.verify(normalized, stored);
    for (String form : legacyForms(password, normalized)) {
      if (verdict != Verdict.DIFFERS) {
        break;
      }
      verdict = hasher.verify(form, stored);
      if (verdict == Verdict.MATCHES && credentials != null && stored != null) {
        rehash(credentials, stored, normalized);
      }
    }
    return verdict;
  }

  /**
   * Returns the forms that may have been hashed before normalization was introduced: the raw input,
   * and NFD as some keyboards send it. Most passwords have no other form, so a wrong one needs no
   * second hash.
   */
  private static List<String> legacyForms(String password, String normalized) {
    return Stream.of(password, Normalization.of(normalized, Normalizer.Form.NFD))
        .filter(form -> !form.equals(normalized))
        .distinct()
        .toList();
  }

  /** Skipped if the hasher is busy, because the next sign-in retries it. */
  private void rehash(Credentials credentials, String stored, String normalized) {
    Optional<String> hash = hasher.hash(normalized);
    hash.ifPresent(newHash -> users.replaceHash(credentials.user().userId(), stored, newHash));
  }
}
