package io.kodama.core.auth;

import com.nimbusds.jose.jwk.JWK;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Rotates a signing key without invalidating sessions. It takes three steps, because processes read
 * the file only at startup and do not restart together. Every process must know a key before any
 * signs with it, and must keep the old key until its last token has expired.
 */
public enum KeyRotation {
  /** Adds a key that only verifies. In a new file, it also signs. */
  ADD {
    @Override
    List<JWK> apply(List<JWK> keys) {
      List<JWK> updated = new ArrayList<>(keys);
      updated.add(SigningKeys.newKey());
      return updated;
    }
  },
  /** Makes the newest key the signing key. */
  USE {
    @Override
    List<JWK> apply(List<JWK> keys) {
      List<JWK> updated = new ArrayList<>(keys);
      updated.addFirst(updated.removeLast());
      return updated;
    }
  },
  /** Removes all keys except the signing key. */
  RETIRE {
    @Override
    List<JWK> apply(List<JWK> keys) {
      return List.of(keys.getFirst());
    }
  };

  abstract List<JWK> apply(List<JWK> keys);

  /**
   * Applies this step to a key file atomically, preserving its owner.
   *
   * @return the number of keys now in the file
   * @throws IOException if it cannot be read or written, or is not a key file
   */
  public int applyTo(Path file) throws IOException {
    List<JWK> before =
        this == ADD && !Files.exists(file) ? List.of() : SigningKeys.load(file).keys();
    List<JWK> after = apply(before);
    SigningKeyFile.replace(file, after);
    return after.size();
  }
}
