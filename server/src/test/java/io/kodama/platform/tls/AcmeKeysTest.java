package io.kodama.platform.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.shredzone.acme4j.util.KeyPairUtils;

class AcmeKeysTest {

  @TempDir private Path folder;

  @Test
  void shouldReadBackTheAccountKeyThatItCreated() throws IOException {
    Path file = folder.resolve("account.pem");

    assertThat(AcmeKeys.loadAccountKey(file).getPublic())
        .isEqualTo(AcmeKeys.loadAccountKey(file).getPublic());
  }

  @Test
  void shouldKeepTheAccountOfAKeyStoredWithoutItsPublicPart() throws IOException {
    Path file = folder.resolve("account.pem");
    KeyPair original = AcmeKeys.generate();
    try (Writer out = Files.newBufferedWriter(file)) {
      KeyPairUtils.writeKeyPair(original, out);
    }

    assertThat(AcmeKeys.loadAccountKey(file).getPublic()).isEqualTo(original.getPublic());
  }

  @Test
  void shouldSuggestDeletingDamagedKey() throws IOException {
    Path file = Files.writeString(folder.resolve("account.pem"), "damaged");

    assertThatThrownBy(() -> AcmeKeys.loadAccountKey(file)).hasMessageContaining("delete it");
  }
}
