package io.kodama.core.auth;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import io.kodama.platform.runtime.FileOwner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * How the file of signing keys is written: whole or not at all, for whom it was before, whoever
 * writes it; a new one for the owner of its folder alone.
 */
final class KeyFile {

  private static final Set<PosixFilePermission> OWNER_ONLY =
      PosixFilePermissions.fromString("rw-------");

  private KeyFile() {}

  /**
   * Writes a file beside the one that is meant, ready to take its place.
   *
   * @throws IOException when it cannot be written, or not for the owner that it needs
   */
  static Path draft(Path file, List<JWK> keys) throws IOException {
    Path folder = Objects.requireNonNull(file.toAbsolutePath().getParent());
    Path draft =
        Files.createTempFile(
            folder, ".keys", ".new", PosixFilePermissions.asFileAttribute(OWNER_ONLY));
    try {
      Files.writeString(draft, new JWKSet(keys).toString(false));
      if (Files.exists(file)) {
        FileOwner.of(file).take(draft);
        Files.setPosixFilePermissions(draft, Files.getPosixFilePermissions(file));
      } else if (FileOwner.of(draft).isRoot()) {
        FileOwner.of(folder).take(draft);
      }
      return draft;
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(draft);
      throw e;
    }
  }

  /** Whoever reads it meanwhile finds it as it was or as it is then. */
  static void replace(Path file, List<JWK> keys) throws IOException {
    Path itself = Files.exists(file) ? file.toRealPath() : file;
    Files.move(
        draft(itself, keys),
        itself,
        StandardCopyOption.ATOMIC_MOVE,
        StandardCopyOption.REPLACE_EXISTING);
  }
}
