package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.frame.EphemeralMessage;
import io.kodama.client.frame.FrameHandler;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WelcomeCollectorTest {

  @Test
  void shouldReplayAnEphemeralMessage() {
    var message = new EphemeralMessage("1", "2", "3", "Hi", Instant.EPOCH, null, List.of(), null);
    List<EphemeralMessage> replayed = new ArrayList<>();
    WelcomeCollector collector = new WelcomeCollector();

    collector.onEphemeral(message);
    collector.replay(
        new FrameHandler() {
          @Override
          public void onEphemeral(EphemeralMessage received) {
            replayed.add(received);
          }
        });

    assertThat(replayed).containsExactly(message);
  }

  /** An inherited default method would drop a frame that is batched with the welcome. */
  @Test
  void shouldHandleEveryFrameType() {
    assertThat(methodNames(WelcomeCollector.class)).containsAll(methodNames(FrameHandler.class));
  }

  private static List<String> methodNames(Class<?> type) {
    return Stream.of(type.getDeclaredMethods()).map(Method::getName).toList();
  }
}
