package io.kodama.feature.integrations.bots;

import io.kodama.platform.outbound.HttpService;
import io.kodama.platform.outbound.Reach;
import io.kodama.platform.outbound.WebhookClient;
import java.time.Duration;
import java.time.InstantSource;

/** Creates {@link Programs} for tests in other packages. */
public final class TestPrograms {

  private TestPrograms() {}

  /** Returns an instance whose calls have the given timeout. */
  public static Programs withTimeout(Duration timeout, Reach reach) {
    return new Programs(new WebhookClient(new HttpService(timeout), reach, InstantSource.system()));
  }
}
