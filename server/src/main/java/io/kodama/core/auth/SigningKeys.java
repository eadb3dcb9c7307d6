package io.kodama.core.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.OctetSequenceKey;
import com.nimbusds.jose.jwk.gen.OctetSequenceKeyGenerator;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.List;
import java.util.UUID;

/**
 * The keys for access tokens: a JWK set (RFC 7517) of secret keys, in a file that only its owner
 * can read. The first key signs and all keys verify; see {@link KeyRotation}.
 *
 * @param keys at least one, each with a unique {@code kid}
 */
public record SigningKeys(List<JWK> keys) {

  private static final int KEY_BITS = 256;

  public SigningKeys {
    keys = List.copyOf(keys);
    if (keys.isEmpty()) {
      throw new IllegalArgumentException("a key file needs at least one key");
    }
  }

  /**
   * Loads the file, first creating it with a new key if it does not exist. Processes that start
   * concurrently all get the same key, because a complete file is hard-linked into place and only
   * one link can succeed.
   *
   * @throws IOException if the file cannot be created or read, or is not a key file
   */
  public static SigningKeys loadOrCreate(Path file) throws IOException {
    if (!Files.exists(file)) {
      create(file);
    }
    return load(file);
  }

  static SigningKeys load(Path file) throws IOException {
    try {
      return of(JWKSet.parse(Files.readString(file)), file);
    } catch (ParseException | CharacterCodingException e) {
      throw new IOException(file + " is not a JWK set", e);
    }
  }

  /** Returns a new key that is not persisted. */
  public static SigningKeys ephemeral() {
    return new SigningKeys(List.of(newKey()));
  }

  JWK signingKey() {
    return keys.getFirst();
  }

  /** Omits the key material. */
  @Override
  public String toString() {
    return "SigningKeys[" + keys.stream().map(JWK::getKeyID).toList() + "]";
  }

  private static SigningKeys of(JWKSet set, Path file) throws IOException {
    List<JWK> usable =
        set.getKeys().stream().filter(key -> key.getKeyID() != null && isUsable(key)).toList();
    if (usable.isEmpty() || !usable.getFirst().isPrivate()) {
      throw new IOException(
          file + " must contain a 256-bit signing key (\"kty\":\"oct\") with a \"kid\"");
    }
    return new SigningKeys(usable);
  }

  private static boolean isUsable(JWK key) {
    return switch (key) {
      case OctetSequenceKey secret -> secret.size() >= KEY_BITS;
      case ECKey pair -> Curve.P_256.equals(pair.getCurve());
      default -> false;
    };
  }

  private static void create(Path file) throws IOException {
    Path folder = file.toAbsolutePath().getParent();
    if (folder != null) {
      Files.createDirectories(folder);
    }
    Path tempFile = SigningKeyFile.writeTemporary(file, List.of(newKey()));
    try {
      Files.createLink(file, tempFile);
    } catch (FileAlreadyExistsException e) {
      // Another process created the file first, so its key is used.
      if (!Files.isRegularFile(file)) {
        throw e;
      }
    } finally {
      Files.deleteIfExists(tempFile);
    }
  }

  static JWK newKey() {
    try {
      return new OctetSequenceKeyGenerator(KEY_BITS)
          .keyUse(KeyUse.SIGNATURE)
          .algorithm(JWSAlgorithm.HS256)
          .keyID(UUID.randomUUID().toString())
          .generate();
    } catch (JOSEException e) {
      throw new IllegalStateException("this Java runtime cannot generate secret keys", e);
    }
  }
}
