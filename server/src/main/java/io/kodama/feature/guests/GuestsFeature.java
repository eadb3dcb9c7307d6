package io.kodama.feature.guests;

import static io.kodama.platform.jobs.Job.Option.DELAYED;

import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.jobs.Job;
import java.time.Duration;

/** Expiry of guest accounts. The core enforces what guests see, in {@code UserVisibility}. */
public record GuestsFeature(CoreServices core) implements Feature {
  private static final Job JOB =
      Job.of("account-expiry", Duration.ofSeconds(2), "Deactivates expired accounts.", DELAYED);

  @Override
  public void start() {
    if (core.hasRole(ServerRole.API)) {
      AccountExpiry expiry = new AccountExpiry(core.database(), core.revocations(), core.clock());
      core.jobs().poll(JOB, core.database().commits(), expiry::runOnce);
    }
  }
}
