package io.kodama.platform.blob;

import io.kodama.model.FileId;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A blob store for use during a migration. New files are written to the first store, and reads fall
 * back to the second. While one store is unavailable, files in the other remain readable.
 */
public record FallbackBlobStore(BlobStore primary, BlobStore fallback) implements BlobStore {

  @Override
  public Path createTempFile() throws IOException {
    return primary.createTempFile();
  }

  @Override
  public OutputStream openTempFile(Path tempFile) throws IOException {
    return primary.openTempFile(tempFile);
  }

  @Override
  public void put(FileId id, Path tempFile) throws IOException {
    primary.put(id, tempFile);
  }

  @Override
  public void putThumbnail(FileId id, int width, Path tempFile) throws IOException {
    primary.putThumbnail(id, width, tempFile);
  }

  @Override
  public Optional<Blob> find(FileId id) throws IOException {
    return find(store -> store.find(id));
  }

  @Override
  public Optional<Blob> findThumbnail(FileId id, int width) throws IOException {
    return find(store -> store.findThumbnail(id, width));
  }

  private interface Lookup {
    Optional<Blob> findIn(BlobStore store) throws IOException;
  }

  private Optional<Blob> find(Lookup lookup) throws IOException {
    Optional<Blob> found;
    try {
      found = lookup.findIn(primary);
    } catch (IOException unavailable) {
      found = lookup.findIn(fallback);
      if (found.isEmpty()) {
        throw unavailable;
      }
    }
    return found.isPresent() ? found : lookup.findIn(fallback);
  }

  @Override
  public void delete(FileId id) throws IOException {
    primary.delete(id);
    fallback.delete(id);
  }

  @Override
  public long freeBytes() {
    return primary.freeBytes();
  }
}
