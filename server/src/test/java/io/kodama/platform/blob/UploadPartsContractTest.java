package io.kodama.platform.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.model.UploadId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Contract for every store of upload parts. */
public abstract class UploadPartsContractTest {

  private static final UploadId ID = new UploadId(18_236_051_738_911L);
  private static final UploadId OTHER = new UploadId(18_236_051_738_912L);

  /** Opens a store that shares its contents with all others opened in this test. */
  protected abstract UploadPartStore open() throws IOException;

  /** Creates an empty file in the draft directory of the associated blob store. */
  protected abstract Path newDraft() throws IOException;

  private static String text(UploadPartStore parts, UploadId upload, long part) throws IOException {
    try (InputStream in = parts.read(upload, part)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void shouldStorePartsUntilUploadIsRemoved() throws IOException {
    UploadPartStore parts = open();
    Path draft = Files.writeString(newDraft(), "花");
    parts.put(ID, 7, draft);
    parts.put(ID, 12, Files.writeString(newDraft(), "見"));
    parts.put(OTHER, 7, Files.writeString(newDraft(), "other"));

    assertThat(draft).doesNotExist();
    assertThat(text(open(), ID, 7)).isEqualTo("花");
    assertThat(text(open(), ID, 12)).isEqualTo("見");
    parts.delete(ID);
    parts.delete(ID);

    assertThatThrownBy(() -> text(parts, ID, 7)).isInstanceOf(IOException.class);
    assertThat(text(parts, OTHER, 7)).isEqualTo("other");
  }

  @Test
  void shouldRemoveStaleParts() throws IOException {
    UploadPartStore parts = open();
    parts.put(ID, 7, Files.writeString(newDraft(), "left"));

    parts.deleteUnmodifiedSince(Instant.now().minus(Duration.ofDays(1)));
    assertThat(text(parts, ID, 7)).isEqualTo("left");

    parts.deleteUnmodifiedSince(Instant.now().plus(Duration.ofDays(1)));
    assertThatThrownBy(() -> text(parts, ID, 7)).isInstanceOf(IOException.class);
  }
}
