package io.kodama.platform.blob.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.platform.blob.s3.S3Folder.Entry;
import io.kodama.platform.telemetry.Metrics;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class S3FolderIT {

  @TempDir private Path drafts;

  @Test
  void shouldKeepFilesByTheirNamesAndApartFromOthers() throws Exception {
    String prefix = UUID.randomUUID().toString();
    Path file = Files.write(drafts.resolve("file"), new byte[(16 << 20) + 5]);
    try (S3Folder folder =
            new S3Folder(TestStore.at(TestStore.port(), prefix, drafts), new Metrics());
        S3Folder other =
            new S3Folder(TestStore.at(TestStore.port(), prefix + "2", drafts), new Metrics())) {
      assertThat(folder.all()).isEmpty();

      folder.keep("monday.tar.gz", file);
      folder.keep("tuesday.tar.gz", file);
      other.keep("monday.tar.gz", file);
      folder.remove("monday.tar.gz");

      assertThat(folder.all()).extracting(Entry::name).containsExactly("tuesday.tar.gz");
      assertThat(other.all()).extracting(Entry::name).containsExactly("monday.tar.gz");
    }
  }
}
