package io.kodama.platform.blob;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.platform.runtime.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TempFileDirectoryTest {

  @Test
  void shouldDeleteOnlyItsOwnAbandonedFiles(@TempDir Path folder) throws IOException {
    Path own = new TempFileDirectory(folder, new DiskSyncQueue()).create();
    Path other = Files.createFile(folder.resolve("keys.json"));
    Files.setLastModifiedTime(own, FileTime.fromMillis(0));
    Files.setLastModifiedTime(other, FileTime.fromMillis(0));

    Path fresh = new TempFileDirectory(folder, new DiskSyncQueue()).create();

    assertThat(FileTree.list(folder, "*")).containsExactlyInAnyOrder(other, fresh);
  }
}
