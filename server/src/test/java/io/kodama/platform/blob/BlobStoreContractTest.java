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
public abstract class BlobStoreContractTest {

  private static final FileId ID = new FileId(18_236_051_738_900L);
  private static final FileId OTHER = new FileId(18_236_051_738_901L);

  /** Opens a store that shares its contents with all others opened in this test. */
  protected abstract BlobStore open() throws IOException;

  private static Path draft(BlobStore blobStore, String text) throws IOException {
    return Files.writeString(blobStore.createTempFile(), text);
  }

  private static String text(Optional<Blob> found) throws IOException {
    Blob file = found.orElseThrow();
    return new String(read(file, 0, file.size()), StandardCharsets.UTF_8);
  }

  private static byte[] read(Blob file, long from, long length) throws IOException {
    try (InputStream in = file.read(from, length)) {
      return in.readNBytes(Math.toIntExact(length));
    }
  }

  @Test
  void shouldStoreFileUntilRemoved() throws IOException {
    BlobStore blobStore = open();
    Path draft = draft(blobStore, "花見");

    assertThat(blobStore.find(ID)).isEmpty();
    blobStore.put(ID, draft);

    assertThat(draft).doesNotExist();
    assertThat(text(open().find(ID))).isEqualTo("花見");
    blobStore.delete(ID);
    blobStore.delete(ID);
    assertThat(blobStore.find(ID)).isEmpty();
  }

  @Test
  void shouldStoreFileWrittenInChunks() throws IOException {
    BlobStore blobStore = open();
    byte[] bytes = new byte[5_000_000];
    new Random(2).nextBytes(bytes);
    Path draft = blobStore.createTempFile();
    try (OutputStream out = blobStore.openTempFile(draft)) {
      for (int at = 0; at < bytes.length; at += 50_000) {
        out.write(bytes, at, 50_000);
      }
    }

    blobStore.put(ID, draft);

    assertThat(read(open().find(ID).orElseThrow(), 0, bytes.length)).isEqualTo(bytes);
  }

  @Test
  void shouldRemoveOnlyThumbnailsOfRemovedFile() throws IOException {
    BlobStore blobStore = open();
    for (FileId id : new FileId[] {ID, OTHER}) {
      blobStore.putThumbnail(id, 360, draft(blobStore, "small"));
      blobStore.putThumbnail(id, 1280, draft(blobStore, "wide"));
      blobStore.put(id, draft(blobStore, "whole"));
    }

    assertThat(text(blobStore.findThumbnail(ID, 360))).isEqualTo("small");
    assertThat(blobStore.findThumbnail(ID, 100)).isEmpty();
    blobStore.delete(ID);

    assertThat(blobStore.findThumbnail(ID, 360)).isEmpty();
    assertThat(blobStore.findThumbnail(ID, 1280)).isEmpty();
    assertThat(text(blobStore.findThumbnail(OTHER, 1280))).isEqualTo("wide");
    assertThat(text(blobStore.find(OTHER))).isEqualTo("whole");
  }

  @Test
  void shouldReadArbitraryRanges() throws IOException {
    BlobStore blobStore = open();
    byte[] bytes = new byte[300_000];
    new Random(1).nextBytes(bytes);
    blobStore.put(ID, Files.write(blobStore.createTempFile(), bytes));
    Blob file = blobStore.find(ID).orElseThrow();

    assertThat(file.size()).isEqualTo(bytes.length);
    assertThat(read(file, 0, bytes.length)).isEqualTo(bytes);
    assertThat(read(file, 200_000, 3))
        .containsExactly(bytes[200_000], bytes[200_001], bytes[200_002]);
    assertThat(read(file, bytes.length - 1, 1)).containsExactly(bytes[bytes.length - 1]);
  }

  @Test
  void shouldStoreEmptyFile() throws IOException {
    BlobStore blobStore = open();
    blobStore.put(ID, blobStore.createTempFile());

    assertThat(text(blobStore.find(ID))).isEmpty();
  }
}
