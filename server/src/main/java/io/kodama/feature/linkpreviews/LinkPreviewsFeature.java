package io.kodama.feature.linkpreviews;

import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.feature.attachments.AttachmentsFeature;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.outbound.OutboundSettings;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;

/** Link previews and the images of blocks. Processes with the API role download them. */
@DependsOn(AttachmentsFeature.class)
public record LinkPreviewsFeature(
    CoreServices core, AttachmentsFeature attachments, PreviewLoader loader) implements Feature {
  private static final Duration DOWNLOAD_TIMEOUT = Duration.ofSeconds(5);
  static final Job JOB =
      Job.of("link-previews", Duration.ofSeconds(1)).skipping(TextKey.SKIPPED_LINK_PREVIEW);

  public LinkPreviewsFeature(CoreServices core, AttachmentsFeature attachments) {
    this(
        core,
        attachments,
        new PreviewLoader(
            new WebFetcher(
                new EgressPolicy(core.config().get(OutboundSettings.ALLOWED_NETWORKS)),
                DOWNLOAD_TIMEOUT)));
  }

  @Override
  public void start() throws StartupException {
    useReaderLinks();
    if (!core.hasRole(ServerRole.API)) {
      return;
    }
    var publisher =
        new RoomChangePublisher(core.adapters().delivery(), core.stores().sendingRules());
    var updater =
        new LinkPreviewUpdater(
            core.stores(),
            new LinkPreviewStore(core.database()),
            loader,
            core.config().http().publicUrl().flatMap(WebUrls::parse),
            publisher::publishSignal,
            core.clock());
    core.lifecycle().onStop("link previews", loader::close);
    core.metrics().registerJobFailures("link-preview-queue"); // a released label value
    core.jobs().process(JOB, core.database(), updater);
    var upgrade =
        new ImageUpgrade(
            new MessageImages(core.stores(), core.ids()),
            publisher::publishSignal,
            core.jobs().replayGuard(ImageUpgrade.JOB, core.database()),
            core.clock());
    core.jobs().inBatches(ImageUpgrade.JOB, upgrade::runBatch);
  }

  /** Gateways also return messages to a single reader. */
  private ReaderLinks useReaderLinks() {
    ReaderLinks links = new ReaderLinks(core.database(), core.clock());
    core.database().useImageKeys(links::addKeys);
    return links;
  }

  @Override
  public void registerRoutes(ApiContext api) throws StartupException {
    // Slow image hosts can occupy at most a quarter of the API's requests.
    var images = new BlockImageCache(loader, Math.max(1, api.settings().maxRequests() / 4));
    var access = new ImageAccess(core.stores(), core.clock());
    var readers = new ImageReaders(useReaderLinks(), api.authentication());
    api.add(
        new BlockImageRoutes(
            core.database(),
            access,
            readers,
            images,
            attachments.files(),
            core.config().get(BlockImageSettings.GROUP)));
    api.add(
        new LinkPreviewRoutes(
            new LinkPreviewStore(core.database()),
            api.access(),
            api.messageChanges(),
            access,
            readers));
  }
}
