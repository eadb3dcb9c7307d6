package io.kodama.core.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.nimbusds.jose.jwk.JWK;
import io.kodama.platform.runtime.FileOwner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyRotationTest {

  @TempDir private Path folder;

  @Test
  void shouldHaveEveryKeyKnownBeforeItSignsAndAfterwards() throws IOException {
    Path file = folder.resolve("keys.json");
    KeyRotation.ADD.in(file);
    JWK old = SigningKeys.load(file).signing();

    KeyRotation.ADD.in(file);
    SigningKeys added = SigningKeys.load(file);
    assertThat(added.signing()).isEqualTo(old);
    assertThat(added.keys()).hasSize(2);

    KeyRotation.USE.in(file);
    SigningKeys used = SigningKeys.load(file);
    assertThat(used.signing()).isEqualTo(added.keys().getLast()).isNotEqualTo(old);
    assertThat(used.keys()).containsExactlyInAnyOrderElementsOf(added.keys());

    KeyRotation.RETIRE.in(file);
    assertThat(SigningKeys.load(file).keys()).containsExactly(used.signing());
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
  }

  /** Root may rotate the keys of a server that runs as another user. */
  @Test
  void shouldLeaveTheFileToWhomItBelongs() throws IOException {
    Path file = folder.resolve("keys.json");
    KeyRotation.ADD.in(file);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    boolean root = "root".equals(System.getProperty("user.name"));
    FileOwner owner = root ? new FileOwner(12345, 12346) : FileOwner.of(file);
    owner.take(file);
    Path link = Files.createSymbolicLink(folder.resolve("link.json"), file);

    KeyRotation.ADD.in(link);
    KeyRotation.USE.in(file);
    KeyRotation.RETIRE.in(file);

    assertThat(FileOwner.of(file)).isEqualTo(owner);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-r-----");
    assertThat(link).isSymbolicLink();
  }

  @Test
  void shouldGiveANewFileToTheOwnerOfItsFolder() throws IOException {
    assumeTrue("root".equals(System.getProperty("user.name")));
    new FileOwner(12345, 12346).take(folder);

    KeyRotation.ADD.in(folder.resolve("keys.json"));
    SigningKeys.loadOrCreate(folder.resolve("others.json"));

    assertThat(FileOwner.of(folder.resolve("keys.json"))).isEqualTo(FileOwner.of(folder));
    assertThat(FileOwner.of(folder.resolve("others.json"))).isEqualTo(FileOwner.of(folder));
  }

  @Test
  void shouldChangeOnlyWhatIsThere() {
    assertThatThrownBy(() -> KeyRotation.USE.in(folder.resolve("none.json")))
        .isInstanceOf(IOException.class);
  }
}
