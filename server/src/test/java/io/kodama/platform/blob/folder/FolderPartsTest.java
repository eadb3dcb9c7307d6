package io.kodama.platform.blob.folder;

import io.kodama.platform.blob.UploadPartStore;
import io.kodama.platform.blob.UploadPartsContractTest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

class FolderPartsTest extends UploadPartsContractTest {

  @TempDir Path folder;

  @Override
  protected UploadPartStore open() throws IOException {
    return new FolderBlobStore(folder).parts();
  }

  @Override
  protected Path newDraft() throws IOException {
    return new FolderBlobStore(folder).createTempFile();
  }
}
