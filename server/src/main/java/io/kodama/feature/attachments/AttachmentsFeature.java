package io.kodama.feature.attachments;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.feature.attachments.FilePorts.Kept;
import io.kodama.platform.blob.FileVault;
import io.kodama.platform.image.Previews;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.OnDemand;
import io.kodama.platform.runtime.StartFailure;
import java.time.InstantSource;
import java.util.Optional;

/** File uploads and downloads, thumbnails and storage quotas. */
public final class AttachmentsFeature implements Feature {

  private static final String LINK_KEY = "files.link-key";

  private final CoreServices core;
  private final OnDemand<FilePorts> files;

  public AttachmentsFeature(CoreServices core) {
    this(core, () -> open(core));
  }

  public AttachmentsFeature(CoreServices core, OnDemand.Opening<FilePorts> files) {
    this.core = core;
    this.files = new OnDemand<>(files);
  }

  /** Opens the blob store and starts its background jobs on the first call. */
  public FilePorts files() throws StartFailure {
    return files.get();
  }

  @Override
  public void registerRoutes(ApiContext api) throws StartFailure {
    api.api().addFilter(UploadRoutes.BEGUN, UploadRoutes::introduce);
    api.api().addFilter(UploadRoutes.ONE, UploadRoutes::introduce);
    api.add(new FileRoutes(files(), api.access(), core.rules()));
    api.add(new UploadRoutes(files(), api.access(), core.rules(), api.links()));
    api.add(new FileDownloads(files(), api.authentication()));
    api.add(new FigureRoutes(files().figures(), core.rules()));
  }

  private static FilePorts open(CoreServices core) throws StartFailure {
    InstantSource clock = core.clock();
    Lifecycle lifecycle = core.lifecycle();
    FileStore store = new FileStore(core.database());
    FileFigureStore usage = new FileFigureStore(core.database());
    FileLinks links =
        new FileLinks(core.database().installationFact(LINK_KEY, FileLinks.newKey()), clock);
    FileVaults.Place place =
        FileVaults.open(core.config(), core.metrics(), clock, lifecycle).orElse(null);
    if (place == null) {
      return new FilePorts(store, usage, links, Optional.empty());
    }
    FileVault vault = place.files();
    Remover remover = new Remover(vault, store, clock, core.config().filesRemovedTtl());
    lifecycle.onStop("the remover of files", remover::close);
    remover.start();
    Tally tally = new Tally(usage, core.rules()::now);
    lifecycle.onStop("the tally of files", tally::close);
    tally.start(core.metrics());
    Previews previews = new Previews(core.config().heifDecoders());
    lifecycle.onStop("previews", previews::close);
    Receiver receiver =
        new Receiver(
            vault, store, new Quotas(usage, core.rules()::now, clock), previews, core.ids(), clock);
    Uploads uploads =
        new Uploads(
            vault,
            place.parts(),
            new UploadStore(core.database()),
            store,
            receiver,
            core.ids(),
            clock);
    lifecycle.onStop("uploads", uploads::close);
    uploads.start();
    return new FilePorts(store, usage, links, Optional.of(new Kept(vault, receiver, uploads)));
  }
}
