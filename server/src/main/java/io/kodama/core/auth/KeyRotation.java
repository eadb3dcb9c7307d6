package io.kodama.core.auth;

import com.nimbusds.jose.jwk.JWK;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Replaces a signing key while everybody stays signed in. Three steps, since processes read the
 * file when they start and not all at once: each must know a key before the first one signs with
 * it, and must know the old one until its last token has expired.
 */
public enum KeyRotation {
  /** A new key, which verifies and does not sign yet; in a new file it signs. */
  ADD {
    @Override
    List<JWK> apply(List<JWK> keys) {
      List<JWK> with = new ArrayList<>(keys);
      with.add(SigningKeys.newKey());
      return with;
    }
  },
  /** The newest key signs. */
  USE {
    @Override
    List<JWK> apply(List<JWK> keys) {
      List<JWK> with = new ArrayList<>(keys);
      with.addFirst(with.removeLast());
      return with;
    }
  },
  /** Only the key that signs is left. */
  RETIRE {
    @Override
    List<JWK> apply(List<JWK> keys) {
      return List.of(keys.getFirst());
    }
  };

  abstract List<JWK> apply(List<JWK> keys);

  /**
   * Changes a file of keys, which stays its owner's; whoever reads it meanwhile finds it as it was
   * or as it is then.
   *
   * @return how many keys there are now
   * @throws IOException when it cannot be read or written, or holds something else
   */
  public int in(Path file) throws IOException {
    List<JWK> before =
        this == ADD && !Files.exists(file) ? List.of() : SigningKeys.load(file).keys();
    List<JWK> after = apply(before);
    KeyFile.replace(file, after);
    return after.size();
  }
}
