package io.kodama.feature.attachments;

import io.kodama.model.FileId;
import io.kodama.model.UploadId;
import io.kodama.platform.blob.Blob;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.blob.UploadPartStore;
import io.kodama.platform.runtime.StartupException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a check of the file storage that could not run at startup. Until it has passed, the
 * storage fails as if it were unavailable. Thread-safe and blocking.
 */
final class DeferredStorageCheck {

  private static final Logger LOG = LoggerFactory.getLogger(DeferredStorageCheck.class);

  /** Bounds the wait for another thread's attempt, so that a hanging store holds one request. */
  private static final long MAX_WAIT_SECONDS = 2;

  /** Throws {@link IOException} if the storage is unavailable, and the other if it is refused. */
  interface Check {
    void run() throws IOException, StartupException;
  }

  private final Check check;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile boolean hasPassed;
  private boolean hasLoggedRefusal;

  DeferredStorageCheck(Check check) {
    this.check = check;
  }

  /** Returns a backend that runs the check before it touches the storage. */
  BlobStores.Backend guard(BlobStores.Backend backend) {
    return new BlobStores.Backend(
        new CheckedBlobStore(backend.files(), this),
        new CheckedPartStore(backend.parts(), this),
        backend.markers());
  }

  /** Runs the check unless it has passed before. */
  void require() throws IOException {
    if (hasPassed) {
      return;
    }
    try {
      if (!lock.tryLock(MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("the file storage is being checked");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
    try {
      if (!hasPassed) {
        check.run();
        hasPassed = true;
        LOG.info("The file storage is available, and is this installation's");
      }
    } catch (StartupException e) {
      if (!hasLoggedRefusal) {
        hasLoggedRefusal = true;
        LOG.error("Uploads and downloads fail. {}", e.getMessage());
      }
      throw new IOException(e.getMessage(), e);
    } finally {
      lock.unlock();
    }
  }

  private record CheckedBlobStore(BlobStore store, DeferredStorageCheck check)
      implements BlobStore {

    @Override
    public Path createTempFile() throws IOException {
      return store.createTempFile();
    }

    @Override
    public OutputStream openTempFile(Path tempFile) throws IOException {
      return store.openTempFile(tempFile);
    }

    @Override
    public void put(FileId id, Path tempFile) throws IOException {
      check.require();
      store.put(id, tempFile);
    }

    @Override
    public void putThumbnail(FileId id, int width, Path tempFile) throws IOException {
      check.require();
      store.putThumbnail(id, width, tempFile);
    }

    @Override
    public Optional<Blob> find(FileId id) throws IOException {
      check.require();
      return store.find(id);
    }

    @Override
    public Optional<Blob> findThumbnail(FileId id, int width) throws IOException {
      check.require();
      return store.findThumbnail(id, width);
    }

    @Override
    public void delete(FileId id) throws IOException {
      check.require();
      store.delete(id);
    }

    @Override
    public long freeBytes() {
      return store.freeBytes();
    }
  }

  private record CheckedPartStore(UploadPartStore store, DeferredStorageCheck check)
      implements UploadPartStore {

    @Override
    public void put(UploadId upload, long part, Path tempFile) throws IOException {
      check.require();
      store.put(upload, part, tempFile);
    }

    @Override
    public InputStream read(UploadId upload, long part) throws IOException {
      check.require();
      return store.read(upload, part);
    }

    @Override
    public void delete(UploadId upload) throws IOException {
      check.require();
      store.delete(upload);
    }

    @Override
    public void deleteUnmodifiedSince(Instant since) throws IOException {
      check.require();
      store.deleteUnmodifiedSince(since);
    }
  }
}
