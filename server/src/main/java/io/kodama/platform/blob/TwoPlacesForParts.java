package io.kodama.platform.blob;

import io.kodama.model.UploadId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;

/** Like {@link TwoPlaces}, for uploads that are in progress during a migration. */
public record TwoPlacesForParts(UploadParts first, UploadParts second) implements UploadParts {

  @Override
  public void keep(UploadId upload, long part, Path draft) throws IOException {
    first.keep(upload, part, draft);
  }

  @Override
  public InputStream read(UploadId upload, long part) throws IOException {
    try {
      return first.read(upload, part);
    } catch (IOException absent) {
      try {
        return second.read(upload, part);
      } catch (IOException too) {
        absent.addSuppressed(too);
        throw absent;
      }
    }
  }

  @Override
  public void remove(UploadId upload) throws IOException {
    first.remove(upload);
    second.remove(upload);
  }

  @Override
  public void removeUntouched(Instant since) throws IOException {
    first.removeUntouched(since);
    second.removeUntouched(since);
  }
}
