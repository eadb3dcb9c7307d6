package io.kodama.platform.blob;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.FileId;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Contract for every blob store. */
public abstract class FileVaultContractTest {

  private static final FileId ID = new FileId(18_236_051_738_900L);
  private static final FileId OTHER = new FileId(18_236_051_738_901L);

  /** Opens a store that shares its contents with all others opened in this test. */
  protected abstract FileVault open() throws IOException;

  private static Path draft(FileVault vault, String text) throws IOException {
    return Files.writeString(vault.newDraft(), text);
  }

  private static String text(Optional<Source> found) throws IOException {
    Source file = found.orElseThrow();
    return new String(read(file, 0, file.size()), StandardCharsets.UTF_8);
  }

  private static byte[] read(Source file, long from, long length) throws IOException {
    try (InputStream in = file.read(from, length)) {
      return in.readNBytes(Math.toIntExact(length));
    }
  }

  @Test
  void shouldKeepAFileUntilItIsRemoved() throws IOException {
    FileVault vault = open();
    Path draft = draft(vault, "花見");

    assertThat(vault.find(ID)).isEmpty();
    vault.keep(ID, draft);

    assertThat(draft).doesNotExist();
    assertThat(text(open().find(ID))).isEqualTo("花見");
    vault.remove(ID);
    vault.remove(ID);
    assertThat(vault.find(ID)).isEmpty();
  }

  @Test
  void shouldKeepWhatWasWrittenPieceByPiece() throws IOException {
    FileVault vault = open();
    byte[] bytes = new byte[5_000_000];
    new Random(2).nextBytes(bytes);
    Path draft = vault.newDraft();
    try (OutputStream out = vault.write(draft)) {
      for (int at = 0; at < bytes.length; at += 50_000) {
        out.write(bytes, at, 50_000);
      }
    }

    vault.keep(ID, draft);

    assertThat(read(open().find(ID).orElseThrow(), 0, bytes.length)).isEqualTo(bytes);
  }

  @Test
  void shouldRemovePreviewsWithTheirFileOnly() throws IOException {
    FileVault vault = open();
    for (FileId id : new FileId[] {ID, OTHER}) {
      vault.keepPreview(id, 360, draft(vault, "small"));
      vault.keepPreview(id, 1280, draft(vault, "wide"));
      vault.keep(id, draft(vault, "whole"));
    }

    assertThat(text(vault.findPreview(ID, 360))).isEqualTo("small");
    assertThat(vault.findPreview(ID, 100)).isEmpty();
    vault.remove(ID);

    assertThat(vault.findPreview(ID, 360)).isEmpty();
    assertThat(vault.findPreview(ID, 1280)).isEmpty();
    assertThat(text(vault.findPreview(OTHER, 1280))).isEqualTo("wide");
    assertThat(text(vault.find(OTHER))).isEqualTo("whole");
  }

  @Test
  void shouldReadFromAnywhere() throws IOException {
    FileVault vault = open();
    byte[] bytes = new byte[300_000];
    new Random(1).nextBytes(bytes);
    vault.keep(ID, Files.write(vault.newDraft(), bytes));
    Source file = vault.find(ID).orElseThrow();

    assertThat(file.size()).isEqualTo(bytes.length);
    assertThat(read(file, 0, bytes.length)).isEqualTo(bytes);
    assertThat(read(file, 200_000, 3))
        .containsExactly(bytes[200_000], bytes[200_001], bytes[200_002]);
    assertThat(read(file, bytes.length - 1, 1)).containsExactly(bytes[bytes.length - 1]);
  }

  @Test
  void shouldKeepAnEmptyFile() throws IOException {
    FileVault vault = open();
    vault.keep(ID, vault.newDraft());

    assertThat(text(vault.find(ID))).isEmpty();
  }
}
