package io.kodama.feature.integrations.bots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.feature.integrations.bots.Programs.Reply;
import io.kodama.platform.config.Network;
import io.kodama.platform.outbound.HttpService;
import io.kodama.platform.outbound.Reach;
import io.kodama.platform.outbound.Receiver;
import io.kodama.platform.outbound.WebhookClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Checks that a slow bot blocks neither other bots on the same host nor other users. */
class ProgramsIT {

  private static final byte[] QUESTION = "{}".getBytes(StandardCharsets.UTF_8);

  @AutoClose private final Receiver receiver = new Receiver();

  @AutoClose
  private final Programs programs =
      new Programs(
          new WebhookClient(
              new HttpService(Duration.ofMinutes(5)),
              new Reach(List.of(Network.parse("127.0.0.1"))),
              InstantSource.system()));

  private final Program slow = new Program(receiver.url("/slow"), Programs.newSecret());
  private final Program fast = new Program(receiver.url("/fast"), Programs.newSecret());

  private void callSlow(int count, IntToLongFunction user) {
    receiver.hold("/slow");
    for (int i = 0; i < count; i++) {
      long id = user.applyAsLong(i);
      Thread.startVirtualThread(() -> programs.ask(slow, id, QUESTION));
    }
    await().until(() -> receiver.requests("/slow").size() == count);
  }

  @Test
  void shouldLimitOneUser() {
    callSlow(Programs.PER_USER, _ -> 1);

    assertThat(programs.ask(fast, 1, QUESTION)).isInstanceOf(Reply.Busy.class);
    assertThat(programs.ask(fast, 2, QUESTION)).isInstanceOf(Reply.Answered.class);
  }

  @Test
  void shouldLimitOneProgram() {
    callSlow(Programs.PER_PROGRAM, i -> i);

    assertThat(programs.ask(slow, 100, QUESTION)).isInstanceOf(Reply.Busy.class);
    assertThat(programs.ask(fast, 100, QUESTION)).isInstanceOf(Reply.Answered.class);
  }
}
