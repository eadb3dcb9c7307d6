package io.kodama.feature.integrations.bots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.feature.integrations.bots.BotClient.CallResult;
import io.kodama.platform.config.IpNetwork;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.outbound.TestWebhookReceiver;
import io.kodama.platform.outbound.WebhookClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Checks that a slow bot blocks neither other bots on the same host nor other users. */
class BotClientIT {

  private static final byte[] REQUEST_BODY = "{}".getBytes(StandardCharsets.UTF_8);

  @AutoClose private final TestWebhookReceiver receiver = new TestWebhookReceiver();

  @AutoClose
  private final BotClient botClient =
      new BotClient(
          new WebhookClient(
              new BoundedHttpClient(Duration.ofMinutes(5)),
              new EgressPolicy(List.of(IpNetwork.parse("127.0.0.1"))),
              InstantSource.system()));

  private final CallbackEndpoint slow =
      new CallbackEndpoint(receiver.url("/slow"), BotClient.newSecret());
  private final CallbackEndpoint fast =
      new CallbackEndpoint(receiver.url("/fast"), BotClient.newSecret());

  private void callSlow(int count, IntToLongFunction user) {
    receiver.hold("/slow");
    for (int i = 0; i < count; i++) {
      long id = user.applyAsLong(i);
      Thread.startVirtualThread(() -> botClient.invoke(slow, id, REQUEST_BODY));
    }
    await().until(() -> receiver.requests("/slow").size() == count);
  }

  @Test
  void shouldLimitConcurrentCallsPerUser() {
    callSlow(BotClient.MAX_CALLS_PER_USER, _ -> 1);

    assertThat(botClient.invoke(fast, 1, REQUEST_BODY)).isInstanceOf(CallResult.Busy.class);
    assertThat(botClient.invoke(fast, 2, REQUEST_BODY)).isInstanceOf(CallResult.Responded.class);
  }

  @Test
  void shouldLimitConcurrentCallsPerBot() {
    callSlow(BotClient.MAX_CALLS_PER_INTEGRATION, i -> i);

    assertThat(botClient.invoke(slow, 100, REQUEST_BODY)).isInstanceOf(CallResult.Busy.class);
    assertThat(botClient.invoke(fast, 100, REQUEST_BODY)).isInstanceOf(CallResult.Responded.class);
  }
}
