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
  void shouldStoreFilesByNameAndIsolatePrefixes() throws Exception {
    String prefix = UUID.randomUUID().toString();
    Path file = Files.write(drafts.resolve("file"), new byte[(16 << 20) + 5]);
    Path small = Files.write(drafts.resolve("small"), new byte[5]);
    try (S3Folder folder =
            new S3Folder(TestS3Server.config(TestS3Server.port(), prefix, drafts), new Metrics());
        S3Folder other =
            new S3Folder(
                TestS3Server.config(TestS3Server.port(), prefix + "2", drafts), new Metrics())) {
      assertThat(folder.list("")).isEmpty();

      folder.put("monday.tar.gz", small);
      folder.put("tuesday.tar.gz", file);
      other.put("monday.tar.gz", small);
      folder.delete("monday.tar.gz");

      assertThat(folder.list("")).extracting(Entry::name).containsExactly("tuesday.tar.gz");
      assertThat(other.list("")).extracting(Entry::name).containsExactly("monday.tar.gz");
    }
  }
}
