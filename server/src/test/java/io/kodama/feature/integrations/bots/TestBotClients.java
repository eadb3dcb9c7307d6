package io.kodama.feature.integrations.bots;

import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.outbound.WebhookClient;
import java.time.Duration;
import java.time.InstantSource;

/** Creates {@link BotClient} for tests in other packages. */
public final class TestBotClients {

  private TestBotClients() {}

  /** Returns an instance whose calls have the given timeout. */
  public static BotClient withTimeout(Duration timeout, EgressPolicy egressPolicy) {
    return new BotClient(
        new WebhookClient(
            new BoundedHttpClient(timeout, BotClient.MAX_RESPONSE_BYTES),
            egressPolicy,
            InstantSource.system()));
  }
}
