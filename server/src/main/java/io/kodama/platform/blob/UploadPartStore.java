package io.kodama.platform.blob;

import io.kodama.model.UploadId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Stores the parts of unfinished uploads. A part has any size, is written once and can be read by
 * any server. The list and order of an upload's parts are in {@code UploadStore}. Thread-safe and
 * blocking.
 */
public interface UploadPartStore {

  /**
   * Stores a part. On return it survives a process crash or power loss.
   *
   * @param part a unique number
   * @param tempFile from {@link BlobStore#createTempFile}; it no longer exists afterwards
   */
  void put(UploadId upload, long part, Path tempFile) throws IOException;

  /** Opens a part. The caller closes the stream. */
  InputStream read(UploadId upload, long part) throws IOException;

  /** Deletes all parts of an upload. Does nothing if there are none. */
  void delete(UploadId upload) throws IOException;

  /** Deletes uploads left by a crash: those that have not been modified since the given time. */
  void deleteUnmodifiedSince(Instant since) throws IOException;
}
