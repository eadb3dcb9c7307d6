package io.kodama.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class RequestExecutorTest {

  private final BlockingQueue<Thread> started = new LinkedBlockingQueue<>();
  private final CountDownLatch interrupted = new CountDownLatch(2);

  private void block() {
    started.add(Thread.currentThread());
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException e) {
      interrupted.countDown();
    }
  }

  @Test
  void shouldOverflowToVirtualThreadsAndInterruptBothKindsOnClose() throws InterruptedException {
    try (RequestExecutor executor = new RequestExecutor("test", 1)) {
      executor.execute(this::block);
      assertThat(started.take().isVirtual()).isFalse();
      executor.execute(this::block);
      assertThat(started.take().isVirtual()).isTrue();
    }

    interrupted.await();
  }

  @Test
  void shouldRejectTasksAfterClose() {
    RequestExecutor executor = new RequestExecutor("test", 1);
    executor.close();

    assertThatThrownBy(() -> executor.execute(this::block))
        .isInstanceOf(RejectedExecutionException.class);
  }
}
