package io.kodama.platform.blob.s3;

import io.kodama.platform.blob.UploadParts;
import io.kodama.platform.blob.UploadPartsContractTest;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

class S3PartsIT extends UploadPartsContractTest {

  @TempDir Path folder;
  private S3Vault vault;

  @BeforeEach
  void start() throws IOException {
    String prefix = UUID.randomUUID().toString();
    vault =
        new S3Vault(
            TestStore.at(TestStore.port(), prefix, folder), new Metrics(), InstantSource.system());
    vault.prepare();
  }

  @AfterEach
  void close() {
    vault.close();
  }

  @Override
  protected UploadParts open() {
    return vault.parts();
  }

  @Override
  protected Path newDraft() throws IOException {
    return vault.newDraft();
  }
}
