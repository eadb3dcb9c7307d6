package io.kodama.feature.attachments;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.feature.attachments.AttachmentServices.Storage;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.db.Sql;
import io.kodama.platform.fileworker.FileWorker;
import io.kodama.platform.runtime.LazyResource;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartupException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** File uploads and downloads, thumbnails, text extraction and storage quotas. */
public final class AttachmentsFeature implements Feature {

  private static final String LINK_KEY = "files.link-key";

  private final CoreServices core;
  private final LazyResource<AttachmentServices> files;

  public AttachmentsFeature(CoreServices core) {
    this(core, () -> open(core));
  }

  public AttachmentsFeature(CoreServices core, LazyResource.Opener<AttachmentServices> files) {
    this.core = core;
    this.files = new LazyResource<>(files);
  }

  /** Opens the blob store and starts its background jobs on the first call. */
  public AttachmentServices files() throws StartupException {
    return files.get();
  }

  @Override
  public void registerRoutes(ApiContext api) throws StartupException {
    api.api()
        .addFilter(ResumableUploadRoutes.COLLECTION_PATH, ResumableUploadRoutes::addTusHeaders);
    api.api().addFilter(ResumableUploadRoutes.ITEM_PATH, ResumableUploadRoutes::addTusHeaders);
    api.add(new FileRoutes(files(), api.access(), core.teamSettings()));
    api.add(new ResumableUploadRoutes(files(), api.access(), core.teamSettings(), api.urls()));
    api.api().addIntegration(FileDownloadRoutes::integrationsOf);
    api.add(new FileDownloadRoutes(files(), api.authentication()));
    api.add(new ScannerRoutes(core.settings()));
    api.add(new StorageUsageRoutes(files().usage(), core.teamSettings()));
  }

  private static AttachmentServices open(CoreServices core) throws StartupException {
    InstantSource clock = core.clock();
    Lifecycle lifecycle = core.lifecycle();
    FileStore store = new FileStore(core.database());
    StorageUsageStore usage = new StorageUsageStore(core.database());
    FileLinkSigner links =
        new FileLinkSigner(
            core.database().installation().getOrSet(LINK_KEY, FileLinkSigner.newKey()), clock);
    BlobStores.Backend place =
        BlobStores.open(core.config(), core.metrics(), clock, lifecycle, core.jobs()).orElse(null);
    if (core.config().roles().contains(ServerRole.API)) {
      place = new StorageOwnership(core.config(), core.database(), place).acquire(core.jobs());
    }
    if (place == null) {
      return new AttachmentServices(store, usage, links, Optional.empty());
    }
    BlobStore blobs = place.files();
    FileCleaner remover =
        new FileCleaner(
            blobs,
            store,
            core.jobs().deferringGuard(FileCleaner.JOB, core.database()),
            clock,
            core.config().get(AttachmentSettings.REMOVED_TTL));
    core.jobs().onChange(FileCleaner.JOB, core.database().commitMonitor().commits(), remover::poll);
    new StorageUsageAggregator(usage, core.teamSettings()::current)
        .start(
            core.metrics(), core.jobs(), core.database().commitMonitor().changes("storage_usage"));
    FileWorker previews = new FileWorker(core.config().get(AttachmentSettings.HEIF_DECODERS));
    lifecycle.onStop("previews", previews::close);
    ThumbnailQueue.start(core, blobs);
    Storage storage = Storage.on(core, blobs, place.parts(), previews);
    storage.uploads().start(core.jobs());
    FileTextQueue.start(core, new SharedBlobStore(blobs, store), storage.scanner());
    return new AttachmentServices(store, usage, links, Optional.of(storage));
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(UploadStore.ERASE_USER, FileStore.ERASE_USER);
  }
}
