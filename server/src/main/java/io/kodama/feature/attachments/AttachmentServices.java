package io.kodama.feature.attachments;

import io.kodama.platform.blob.BlobStore;
import java.util.Optional;

/**
 * What the API reaches files through.
 *
 * @param storage where there is a place for files; a cluster has none until it is given one
 */
public record AttachmentServices(
    FileStore store, StorageUsageStore usage, FileLinkSigner links, Optional<Storage> storage) {

  /** Where files lie, and who takes them in, at once or in parts. */
  public record Storage(BlobStore blobs, FileReceiver receiver, ResumableUploads uploads) {}
}
