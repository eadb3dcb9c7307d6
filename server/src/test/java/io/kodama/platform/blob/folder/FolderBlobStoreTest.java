package io.kodama.platform.blob.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.blob.BlobStoreContractTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderBlobStoreTest extends BlobStoreContractTest {

  @TempDir Path folder;

  @Override
  protected BlobStore open() throws IOException {
    return new FolderBlobStore(folder);
  }

  @Test
  void shouldRemoveStaleDraftsOnOpen() throws IOException {
    Path stale = open().createTempFile();
    Path inProgress = open().createTempFile();
    Files.setLastModifiedTime(stale, FileTime.from(Instant.now().minus(Duration.ofDays(3))));

    open();

    assertThat(stale).doesNotExist();
    assertThat(inProgress).exists();
  }
}
