package io.kodama.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ShutdownTest {

  private final BlockingQueue<Integer> exits = new LinkedBlockingQueue<>();

  @Test
  void shouldExitWithZeroOnceTheServerIsClosed() throws InterruptedException {
    CountDownLatch closed = new CountDownLatch(1);

    new ShutdownHook(closed::countDown, Duration.ofMinutes(1), exits::add).run();

    assertThat(closed.getCount()).isZero();
    assertThat(exits.poll(60, TimeUnit.SECONDS)).isZero();
    assertThat(exits).isEmpty();
  }

  @Test
  void shouldExitWithOneWhenTheServerHangs() throws InterruptedException {
    CountDownLatch never = new CountDownLatch(1);
    Thread hanging =
        Thread.startVirtualThread(
            new ShutdownHook(never::await, Duration.ofMillis(50), exits::add));

    assertThat(exits.poll(60, TimeUnit.SECONDS)).isEqualTo(1);
    assertThat(hanging.isAlive()).isTrue();
    never.countDown();
  }

  @Test
  void shouldExitWithOneWhenTheServerFailsToClose() throws InterruptedException {
    AutoCloseable failing =
        () -> {
          throw new IllegalStateException("on purpose");
        };

    new ShutdownHook(failing, Duration.ofMinutes(1), exits::add).run();

    assertThat(exits.poll(60, TimeUnit.SECONDS)).isEqualTo(1);
  }
}
