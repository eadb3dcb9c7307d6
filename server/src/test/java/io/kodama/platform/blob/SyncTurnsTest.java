package io.kodama.platform.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.Thread.State;
import java.util.EnumSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SyncTurnsTest {

  private final SyncTurns turns = new SyncTurns();

  @Test
  void shouldHaveTheDiskWriteOneFileAtATime() throws Exception {
    AtomicInteger synced = new AtomicInteger();
    Thread other =
        new Thread(
            () -> {
              try {
                turns.take(synced::incrementAndGet);
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });

    turns.take(
        () -> {
          other.start();
          await().until(other::getState, EnumSet.of(State.WAITING, State.TERMINATED)::contains);
          assertThat(synced).as("while the disk is at work").hasValue(0);
        });

    other.join();
    assertThat(synced).hasValue(1);
  }

  @Test
  void shouldGoOnAfterADiskThatFailed() throws IOException {
    assertThatThrownBy(
            () ->
                turns.take(
                    () -> {
                      throw new IOException("no such device");
                    }))
        .isInstanceOf(IOException.class);

    AtomicInteger synced = new AtomicInteger();
    turns.take(synced::incrementAndGet);
    assertThat(synced).hasValue(1);
  }
}
