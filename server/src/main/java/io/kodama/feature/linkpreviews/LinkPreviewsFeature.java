package io.kodama.feature.linkpreviews;

import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.outbound.OutboundSettings;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;

/** Link previews. Processes with the API role fetch them after a message is committed. */
public record LinkPreviewsFeature(CoreServices core) implements Feature {
  private static final Duration DOWNLOAD_TIMEOUT = Duration.ofSeconds(5);
  static final Job JOB = Job.of("link-previews", Duration.ofSeconds(1));

  @Override
  public void start() throws StartupException {
    if (!core.hasRole(ServerRole.API)) {
      return;
    }
    var egress = new EgressPolicy(core.config().get(OutboundSettings.ALLOWED_NETWORKS));
    var publisher =
        new RoomChangePublisher(core.adapters().delivery(), core.stores().sendingRules());
    var updater =
        new LinkPreviewUpdater(
            core.stores(),
            new LinkPreviewStore(core.database()),
            new PreviewLoader(new WebFetcher(egress, DOWNLOAD_TIMEOUT)),
            core.config().http().publicUrl().flatMap(WebUrls::parse),
            publisher::publishSignal,
            core.clock());
    core.lifecycle().onStop("link previews", updater.loader()::close);
    core.metrics().registerJobFailures("link-preview-queue"); // a released label value
    core.jobs().process(JOB, core.database(), updater);
  }

  @Override
  public void registerRoutes(ApiContext api) {
    api.add(
        new LinkPreviewRoutes(
            new LinkPreviewStore(core.database()), api.access(), api.messageChanges()));
  }
}
