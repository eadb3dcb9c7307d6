package io.kodama.feature.streams;

import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.rules.SendingRules;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;

/** Streaming answers of bots. It stores only messages, so it has no user data of its own. */
public record StreamsFeature(CoreServices core) implements Feature {

  private static final Job JOB =
      Job.delayed("stream-expiry", Duration.ofSeconds(5)).skipping(TextKey.SKIPPED_STREAM);

  @Override
  public void start() throws StartupException {
    if (!core.hasRole(ServerRole.API)) {
      return;
    }
    StreamExpiry expiry = expiry();
    core.lifecycle().onStop("open streams", expiry::interruptLocal);
    ItemGuard guard = core.jobs().deferringGuard(JOB, core.database());
    core.jobs().poll(JOB, core.database().commitMonitor().commits(), () -> expiry.runOnce(guard));
  }

  @Override
  public void registerRoutes(ApiContext api) throws StartupException {
    api.add(new StreamRoutes(service(api), api.access()));
  }

  public StreamService service(ApiContext api) throws StartupException {
    return new StreamService(api, expiry(), new StreamEvents(core.adapters().live(), core.clock()));
  }

  private StreamExpiry expiry() throws StartupException {
    SendingRules rules = core.stores().sendingRules();
    return new StreamExpiry(
        new StreamStore(core.stores()),
        core.adapters().streams(),
        new StreamText(
            text -> !core.stores().guard().allowsTexts(new RoomAction.ShowEphemeral(text))),
        new RoomChangePublisher(core.adapters().delivery(), rules),
        core.config().get(StreamSettings.GROUP),
        core.clock());
  }
}
