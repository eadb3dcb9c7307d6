package io.kodama.feature.attachments;

import io.kodama.platform.blob.BlobStore;
import java.util.Optional;

/**
 * The services that the API uses to access files.
 *
 * @param storage empty if file storage is not configured, which is possible only in a cluster
 */
public record AttachmentServices(
    FileStore store, StorageUsageStore usage, FileLinkSigner links, Optional<Storage> storage) {

  /** Makes the blob store find forwarded files. */
  public AttachmentServices {
    storage =
        storage.map(
            plain ->
                new Storage(
                    new SharedBlobStore(plain.blobs(), store), plain.receiver(), plain.uploads()));
  }

  /** The blob store, and the services for single-request and resumable uploads. */
  public record Storage(BlobStore blobs, FileReceiver receiver, ResumableUploads uploads) {}
}
