package io.kodama.platform.blob.s3;

import io.kodama.platform.blob.UploadPartStore;
import io.kodama.platform.blob.UploadPartsContractTest;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class S3PartsIT extends UploadPartsContractTest {

  @TempDir Path folder;
  private S3BlobStore blobStore;

  @BeforeEach
  void start() throws IOException {
    String prefix = UUID.randomUUID().toString();
    blobStore =
        new S3BlobStore(
            TestS3Server.config(TestS3Server.port(), prefix, folder),
            new Metrics(),
            InstantSource.system());
    blobStore.ensureBucket();
  }

  @AfterEach
  void close() {
    blobStore.close();
  }

  @Override
  protected UploadPartStore open() {
    return blobStore.parts();
  }

  @Override
  protected Path newDraft() throws IOException {
    return blobStore.createTempFile();
  }
}
