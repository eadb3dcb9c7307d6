package io.kodama.core.auth;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import io.kodama.platform.runtime.FileOwner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Writes the signing key file atomically. An existing file keeps its owner and permissions,
 * whichever user writes it. A new file is readable only by the owner of its folder.
 */
final class SigningKeyFile {

  private static final Set<PosixFilePermission> OWNER_ONLY =
      PosixFilePermissions.fromString("rw-------");

  private SigningKeyFile() {}

  /**
   * Writes a temporary file next to the target, ready to replace it.
   *
   * @throws IOException if it cannot be written or given the required owner
   */
  static Path writeTemporary(Path file, List<JWK> keys) throws IOException {
    Path folder = Objects.requireNonNull(file.toAbsolutePath().getParent());
    Path tempFile =
        Files.createTempFile(
            folder, ".keys", ".new", PosixFilePermissions.asFileAttribute(OWNER_ONLY));
    try {
      Files.writeString(
          tempFile,
          new JWKSet(keys).toString(false),
          StandardOpenOption.WRITE,
          StandardOpenOption.SYNC);
      if (Files.exists(file)) {
        FileOwner.of(file).chown(tempFile);
        Files.setPosixFilePermissions(tempFile, Files.getPosixFilePermissions(file));
      } else if (FileOwner.of(tempFile).isRoot()) {
        FileOwner.of(folder).chown(tempFile);
      }
      return tempFile;
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(tempFile);
      throw e;
    }
  }

  /**
   * Replaces the file atomically, so that a concurrent reader sees either the old or the new keys.
   */
  static void replace(Path file, List<JWK> keys) throws IOException {
    Path target = Files.exists(file) ? file.toRealPath() : file;
    Files.move(
        writeTemporary(target, keys),
        target,
        StandardCopyOption.ATOMIC_MOVE,
        StandardCopyOption.REPLACE_EXISTING);
  }
}
