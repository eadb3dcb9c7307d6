package io.kodama.feature.streams;

import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.rules.SendingRules;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.runtime.PeriodicTask;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;

/** Streaming answers of bots. It stores only messages, so it has no user data of its own. */
public record StreamsFeature(CoreServices core) implements Feature {

  private static final Duration EXPIRY_INTERVAL = Duration.ofSeconds(5);

  @Override
  public void start() throws StartupException {
    if (!core.hasRole(ServerRole.API)) {
      return;
    }
    StreamExpiry expiry = expiry();
    core.lifecycle().onStop("open streams", expiry::interruptLocal);
    PeriodicTask task = new PeriodicTask("stream-expiry", EXPIRY_INTERVAL, expiry::runOnce);
    core.lifecycle().onStop("stream expiry", task::close);
    task.startDelayed();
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
        new StreamText(rules::hasBlockedWord),
        new RoomChangePublisher(core.adapters().delivery(), rules),
        core.config().get(StreamSettings.GROUP),
        core.clock());
  }
}
