package io.kodama.feature.guests;

import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.jobs.Job;
import java.time.Duration;

/** Expiry of guest accounts. The core enforces what guests see, in {@code UserVisibility}. */
public record GuestsFeature(CoreServices core) implements Feature {
  private static final Job JOB =
      Job.delayed("account-expiry", Duration.ofSeconds(2)).skipping(TextKey.SKIPPED_ACCOUNT_EXPIRY);

  @Override
  public void start() {
    if (core.hasRole(ServerRole.API)) {
      AccountExpiry expiry =
          new AccountExpiry(
              core.database(),
              core.revocations(),
              core.jobs().deferringGuard(JOB, core.database()),
              core.clock());
      core.jobs()
          .poll(JOB, core.database().commitMonitor().changes("account_expiry"), expiry::runOnce);
    }
  }
}
