package io.kodama.feature.attachments;

import io.kodama.platform.blob.Blob;
import io.kodama.platform.blob.BlobStore;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A blob as a file that a worker process can open. Closing it deletes a temporary copy. */
record LocalBlob(Path path, boolean isCopy) implements Closeable {

  /**
   * @param length how many leading bytes of a remote blob are needed
   */
  static LocalBlob of(BlobStore blobs, Blob blob, long length) throws IOException {
    if (blob instanceof Blob.Local local) {
      return new LocalBlob(local.path(), false);
    }
    if (blobs.freeBytes() - length < FileReceiver.RESERVE_BYTES) {
      throw new IOException("the disk has no space for a temporary copy");
    }
    Path copy = blobs.createTempFile();
    try (InputStream in = blob.read(0, length);
        OutputStream out = blobs.openTempFile(copy)) {
      in.transferTo(out);
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(copy);
      throw e;
    }
    return new LocalBlob(copy, true);
  }

  @Override
  public void close() throws IOException {
    if (isCopy) {
      Files.deleteIfExists(path);
    }
  }
}
