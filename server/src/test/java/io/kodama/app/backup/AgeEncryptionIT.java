package io.kodama.app.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.app.TestServers;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
@Requires(Program.AGE)
class AgeEncryptionIT {

  @TempDir private Path folder;

  private Path key;
  private String recipient;

  @BeforeEach
  void generateKey() throws Exception {
    key = folder.resolve("key.txt");
    recipient = AgeProgram.generateKey(key);
  }

  private static byte[] decrypt(byte[] encrypted, Path... keys) throws IOException {
    return AgeIdentities.read(List.of(keys))
        .openArchive(new ByteArrayInputStream(encrypted))
        .readAllBytes();
  }

  private AgeRecipients recipientsIn(Path file) throws IOException {
    return AgeRecipients.of(
        TestServers.config(folder, Map.of("backup.encryption.recipients-file", file.toString()))
            .get(BackupSettings.GROUP));
  }

  /**
   * The sizes put the end of the content, or of the encrypted file, at the end of a 64 KiB chunk.
   */
  @ParameterizedTest
  @ValueSource(
      ints = {
        0, 1, 65_253, 65_254, 65_255, 65_351, 65_352, 65_353, 65_535, 65_536, 65_537, 131_072
      })
  void shouldExchangeFilesWithAge(int size) throws Exception {
    byte[] content = new byte[size];
    new Random(size).nextBytes(content);
    Path plain = Files.write(folder.resolve("plain"), content);
    Path encrypted = folder.resolve("encrypted");
    try (OutputStream out =
        AgeRecipients.parse(List.of(recipient))
            .withEphemeralKey()
            .recipients()
            .encrypt(Files.newOutputStream(encrypted))) {
      out.write(content);
    }

    assertThat(AgeProgram.run("age", "-d", "-i", key, encrypted)).isEqualTo(content);
    assertThat(decrypt(Files.readAllBytes(encrypted), key)).isEqualTo(content);
    assertThat(decrypt(AgeProgram.run("age", "-r", recipient, plain), key)).isEqualTo(content);
    assertThat(decrypt(AgeProgram.run("age", "-a", "-r", recipient, plain), key))
        .isEqualTo(content);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void shouldReadKeyFilesAsEditorsSaveThem(Charset encoding) throws Exception {
    Path other = folder.resolve("other.txt");
    String revoked = AgeProgram.generateKey(other);
    byte[] encrypted = AgeProgram.run("age", "-r", recipient, other);
    String keys = "\uFEFFBackup keys\n" + Files.readString(other) + "\n" + Files.readString(key);
    Files.writeString(key, keys.strip().replace("\n", " \r\n\t"), encoding);
    Path recipients =
        Files.writeString(
            folder.resolve("recipients"),
            "\uFEFF# 上の鍵 %s\r\n\r\nPublic key: \"%s\" # Ann".formatted(revoked, recipient),
            encoding);

    assertThat(other).hasBinaryContent(decrypt(encrypted, key));
    assertThat(recipientsIn(recipients).canonical()).isEqualTo(recipient);
  }

  @Test
  void shouldExplainUnusableKeysWithoutQuotingThem() throws Exception {
    Path file = folder.resolve("other.txt");
    byte[] encrypted = AgeProgram.run("age", "-r", AgeProgram.generateKey(file), key);
    String secret = Files.readAllLines(key).getLast();

    assertThatThrownBy(() -> decrypt(encrypted)).hasMessageContaining("--identity");
    assertThatThrownBy(() -> decrypt(encrypted, key)).hasMessageContaining("another key");
    assertThatThrownBy(() -> decrypt(encrypted, Files.writeString(file, recipient)))
        .hasMessageContaining("no private key");
    assertThatThrownBy(() -> decrypt(encrypted, Files.writeString(file, secret.substring(0, 70))))
        .hasMessageContaining("incomplete");
    assertThatThrownBy(() -> recipientsIn(Files.writeString(file, "# none")))
        .hasMessageContaining("no age public key");
    assertThatThrownBy(() -> recipientsIn(Files.writeString(file, recipient.substring(0, 60))))
        .hasMessageContaining("not a valid");
    assertThatThrownBy(
            () -> TestServers.config(folder, Map.of("backup.encryption.recipients", secret)))
        .hasMessageContaining("age-keygen -y")
        .hasMessageNotContaining(secret);
  }
}
