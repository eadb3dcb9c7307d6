package io.kodama.bench.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ChatLoadTest {

  /** What a server does with a message, given its number from 0. */
  private interface Behavior {
    void handle(int number, long stamp, Chat.Inbox sender, Chat.Inbox recipient);
  }

  @Test
  void shouldCountEachMessageAtItsRecipient() throws IOException {
    ChatLoad.Step step =
        run(
            (_, stamp, sender, recipient) -> {
              sender.onMessage(stamp);
              recipient.onMessage(stamp);
            });

    assertThat(step.sent()).isGreaterThan(10);
    assertThat(step.lost()).isZero();
  }

  @Test
  void shouldNotCountTheEchoToTheSender() throws IOException {
    ChatLoad.Step step = run((_, stamp, sender, _) -> sender.onMessage(stamp));

    assertThat(step.lost()).isEqualTo(step.sent());
  }

  @Test
  void shouldNotLetDuplicatesHideLoss() throws IOException {
    ChatLoad.Step step =
        run(
            (number, stamp, _, recipient) -> {
              if (number != 3) {
                recipient.onMessage(stamp);
                recipient.onMessage(stamp);
              }
            });

    assertThat(step.lost()).isOne();
    assertThat(step.isSustained()).isFalse();
  }

  @Test
  void shouldNotSustainRateWithRejections() throws IOException {
    ChatLoad.Step step = run((_, _, sender, _) -> sender.onRejected());

    assertThat(step.rejected()).isEqualTo(step.sent());
    assertThat(step.lost()).isZero();
    assertThat(step.isSustained()).isFalse();
  }

  @Test
  void shouldSustainOnlyUpToOneSecond() {
    assertThat(new ChatLoad.Step(9, 0, 0, 1000).isSustained()).isTrue();
    assertThat(new ChatLoad.Step(9, 0, 0, 1001).isSustained()).isFalse();
  }

  private static ChatLoad.Step run(Behavior behavior) throws IOException {
    try (var load =
        new ChatLoad(inboxes -> new ScriptedChat(inboxes, behavior), 4, Duration.ZERO)) {
      return load.run(2000, 0.02);
    }
  }

  private static final class ScriptedChat implements Chat {
    private final EventLoop loop = new DefaultEventLoop();
    private final List<Inbox> inboxes;
    private final Behavior behavior;
    private int sent;

    ScriptedChat(List<Inbox> inboxes, Behavior behavior) {
      this.inboxes = inboxes;
      this.behavior = behavior;
    }

    @Override
    public EventLoop loop(int user) {
      return loop;
    }

    @Override
    public void send(int user, String text) {
      behavior.handle(sent++, MessageTexts.stamp(text), inboxes.get(user), inboxes.get(user ^ 1));
    }

    @Override
    public Supplier<Page> readHistory(int user, @Nullable String cursor, int limit) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
      loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
    }
  }
}
