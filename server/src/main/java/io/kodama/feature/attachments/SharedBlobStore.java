package io.kodama.feature.attachments;

import io.kodama.model.FileId;
import io.kodama.platform.blob.Blob;
import io.kodama.platform.blob.BlobStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A blob store that also finds forwarded files, which share the blob of the original upload. Only a
 * miss queries the database. Deleting a copy leaves the shared blob.
 */
public record SharedBlobStore(BlobStore blobs, FileStore files) implements BlobStore {

  @Override
  public Optional<Blob> find(FileId id) throws IOException {
    Optional<Blob> own = blobs.find(id);
    Optional<FileId> shared = own.isPresent() ? Optional.empty() : files.findSharedBlob(id);
    return shared.isPresent() ? blobs.find(shared.get()) : own;
  }

  @Override
  public Optional<Blob> findThumbnail(FileId id, int width) throws IOException {
    Optional<Blob> own = blobs.findThumbnail(id, width);
    Optional<FileId> shared = own.isPresent() ? Optional.empty() : files.findSharedBlob(id);
    return shared.isPresent() ? blobs.findThumbnail(shared.get(), width) : own;
  }

  @Override
  public Path createTempFile() throws IOException {
    return blobs.createTempFile();
  }

  @Override
  public OutputStream openTempFile(Path tempFile) throws IOException {
    return blobs.openTempFile(tempFile);
  }

  @Override
  public void put(FileId id, Path tempFile) throws IOException {
    blobs.put(id, tempFile);
  }

  @Override
  public void putThumbnail(FileId id, int width, Path tempFile) throws IOException {
    blobs.putThumbnail(id, width, tempFile);
  }

  @Override
  public void delete(FileId id) throws IOException {
    blobs.delete(id);
  }

  @Override
  public long freeBytes() {
    return blobs.freeBytes();
  }
}
