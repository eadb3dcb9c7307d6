package io.kodama.platform.blob;

import io.kodama.model.UploadId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;

/** Like {@link FallbackBlobStore}, for uploads that are in progress during a migration. */
public record FallbackUploadPartStore(UploadPartStore primary, UploadPartStore fallback)
    implements UploadPartStore {

  @Override
  public void put(UploadId upload, long part, Path tempFile) throws IOException {
    primary.put(upload, part, tempFile);
  }

  @Override
  public InputStream read(UploadId upload, long part) throws IOException {
    try {
      return primary.read(upload, part);
    } catch (IOException primaryFailure) {
      try {
        return fallback.read(upload, part);
      } catch (IOException fallbackFailure) {
        primaryFailure.addSuppressed(fallbackFailure);
        throw primaryFailure;
      }
    }
  }

  @Override
  public void delete(UploadId upload) throws IOException {
    primary.delete(upload);
    fallback.delete(upload);
  }

  @Override
  public void deleteUnmodifiedSince(Instant since) throws IOException {
    primary.deleteUnmodifiedSince(since);
    fallback.deleteUnmodifiedSince(since);
  }
}
