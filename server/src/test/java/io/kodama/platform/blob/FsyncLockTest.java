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

class FsyncLockTest {

  private final DiskSyncQueue lock = new DiskSyncQueue();

  @Test
  void shouldSyncOneFileAtATime() throws Exception {
    AtomicInteger synced = new AtomicInteger();
    Thread other =
        new Thread(
            () -> {
              try {
                lock.runSerially(synced::incrementAndGet);
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });

    lock.runSerially(
        () -> {
          other.start();
          await().until(other::getState, EnumSet.of(State.WAITING, State.TERMINATED)::contains);
          assertThat(synced).as("during an fsync").hasValue(0);
        });

    other.join();
    assertThat(synced).hasValue(1);
  }

  @Test
  void shouldContinueAfterFailedSync() throws IOException {
    assertThatThrownBy(
            () ->
                lock.runSerially(
                    () -> {
                      throw new IOException("no such device");
                    }))
        .isInstanceOf(IOException.class);

    AtomicInteger synced = new AtomicInteger();
    lock.runSerially(synced::incrementAndGet);
    assertThat(synced).hasValue(1);
  }
}
