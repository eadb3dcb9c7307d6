package io.kodama.platform.blob.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.platform.blob.FileVault;
import io.kodama.platform.blob.FileVaultContractTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderVaultTest extends FileVaultContractTest {

  @TempDir Path folder;

  @Override
  protected FileVault open() throws IOException {
    return new FolderVault(folder);
  }

  @Test
  void shouldRemoveWhatACrashLeft() throws IOException {
    Path left = open().newDraft();
    Path underWay = open().newDraft();
    Files.setLastModifiedTime(left, FileTime.from(Instant.now().minus(Duration.ofDays(3))));

    open();

    assertThat(left).doesNotExist();
    assertThat(underWay).exists();
  }
}
