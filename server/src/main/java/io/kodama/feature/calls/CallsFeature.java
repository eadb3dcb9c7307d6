package io.kodama.feature.calls;

import io.kodama.core.call.CallDirectory;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.feature.notifications.NotificationsFeature;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.runtime.ChangeSignal;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;

/**
 * Voice and video calls, and external meetings. It has no user data to export or erase: a deleted
 * user leaves all calls, and only a message remains of an ended call.
 */
@DependsOn(NotificationsFeature.class)
public record CallsFeature(CoreServices core) implements Feature {
  private static final Job EXPIRY =
      Job.delayed("call-expiry", Duration.ofMillis(500)).skipping(TextKey.SKIPPED_CALL);
  private static final Job MESSAGES =
      Job.delayed("call-messages", Duration.ofSeconds(1)).skipping(TextKey.SKIPPED_CALL);

  /** Returns the stored calls, for the gateway. It works in any role and before {@link #start}. */
  public CallDirectory directory() {
    return store();
  }

  @Override
  public void start() throws StartupException {
    if (core.hasRole(ServerRole.API)) {
      CallExpiry expiry =
          new CallExpiry(
              store(),
              service(),
              core.jobs().deferringGuard(EXPIRY, core.database()),
              core.readiness()::hasStarted,
              core.clock());
      ChangeSignal changes = core.database().commitMonitor().changes("calls");
      core.jobs().poll(EXPIRY, changes, expiry::runOnce);
      CallMessageOutbox outbox = outbox();
      ItemGuard guard = core.jobs().deferringGuard(MESSAGES, core.database());
      core.jobs().drain(MESSAGES, changes, _ -> store().backlog(), () -> outbox.runOnce(guard));
    }
  }

  @Override
  public void registerRoutes(ApiContext api) throws StartupException {
    api.add(
        new CallRoutes(
            service(),
            outbox(),
            core.adapters().calls(),
            config(),
            core.teamSettings(),
            api.access(),
            api.limits(),
            core.clock()));
  }

  private CallConfig config() {
    return core.config().get(CallSettings.GROUP);
  }

  private CallStore store() {
    return new CallStore(core.database());
  }

  private CallService service() throws StartupException {
    return new CallService(
        core.database(),
        core.adapters().calls(),
        config().maxParticipants(),
        core.ids(),
        core.clock(),
        core.metrics());
  }

  private CallMessageOutbox outbox() throws StartupException {
    return new CallMessageOutbox(store(), core.adapters().ingest(), core.clock());
  }
}
