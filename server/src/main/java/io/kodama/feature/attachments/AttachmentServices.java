package io.kodama.feature.attachments;

import io.kodama.core.feature.CoreServices;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.uploads.UploadPolicy;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.blob.UploadPartStore;
import io.kodama.platform.fileworker.FileWorker;
import java.time.InstantSource;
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
  public record Storage(BlobStore blobs, FileReceiver receiver, ResumableUploads uploads) {

    /** Returns the check that must precede serving or exporting any of the {@link #blobs}. */
    public StoredFileScanner scanner() {
      return receiver.scanner();
    }

    /** Creates the services without starting their jobs. */
    public static Storage on(
        CoreServices core, BlobStore blobs, UploadPartStore parts, FileWorker thumbnails) {
      ChatDatabase database = core.database();
      InstantSource clock = core.clock();
      FileStore files = new FileStore(database);
      StorageQuotas quotas =
          new StorageQuotas(new StorageUsageStore(database), core.teamSettings()::current, clock);
      FileReceiver receiver =
          new FileReceiver(
              blobs, files, quotas, UploadPolicy.of(core), thumbnails, core.ids(), clock);
      return new Storage(
          blobs,
          receiver,
          new ResumableUploads(
              blobs, parts, new UploadStore(database), files, receiver, core.ids(), clock));
    }
  }
}
