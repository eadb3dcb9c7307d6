package io.kodama.platform.blob;

import io.kodama.model.FileId;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;

/** Stores the immutable content of files by id. Thread-safe and blocking. */
public interface BlobStore {

  /**
   * Creates an empty local file to be written, inspected and then stored. The caller deletes it
   * unless it is stored. Files left by a crash are cleaned up later.
   */
  Path createTempFile() throws IOException;

  /**
   * Opens a file from {@link #createTempFile} for paced writing, so that uploads do not delay
   * messages. Closing does not sync it; {@link #put} does.
   */
  OutputStream openTempFile(Path tempFile) throws IOException;

  /**
   * Stores a file. On return it survives a process crash or power loss.
   *
   * @param tempFile from {@link #createTempFile}; it no longer exists afterwards
   */
  void put(FileId id, Path tempFile) throws IOException;

  /**
   * Stores a thumbnail under the file's id and its width. It is deleted with the file. It is stored
   * before the file and need not survive a power loss.
   */
  void putThumbnail(FileId id, int width, Path tempFile) throws IOException;

  /**
   * Returns the file, or empty if it was never stored or has been deleted.
   *
   * @throws IOException if the store is unavailable
   */
  Optional<Blob> find(FileId id) throws IOException;

  /** Returns a thumbnail, or empty if it does not exist. */
  Optional<Blob> findThumbnail(FileId id, int width) throws IOException;

  /** Deletes a file and its thumbnails. Does nothing if it does not exist. */
  void delete(FileId id) throws IOException;

  /** Returns the free space for temporary files, in bytes. */
  long freeBytes();
}
