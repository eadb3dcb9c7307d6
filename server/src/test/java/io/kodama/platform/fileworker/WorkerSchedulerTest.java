package io.kodama.platform.fileworker;

import static io.kodama.platform.fileworker.WorkerScheduler.PATIENCE;
import static io.kodama.platform.fileworker.WorkerScheduler.TIME_SLICE;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.platform.fileworker.WorkerScheduler.Account;
import io.kodama.platform.fileworker.WorkerScheduler.Turn;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WorkerSchedulerTest {

  private long nanos;
  private WorkerScheduler scheduler = new WorkerScheduler(1, () -> nanos);

  private Turn request(String user) throws InterruptedException {
    Turn turn = scheduler.request(new Account("text", user, false));
    turn.await(Duration.ZERO);
    return turn;
  }

  private static boolean runs(Turn turn) throws InterruptedException {
    return turn.await(Duration.ZERO);
  }

  private void pass(Duration time) {
    nanos += time.toNanos();
  }

  @Test
  void shouldPreemptASlowFileForAnotherUserOnly() throws InterruptedException {
    Turn slow = request("ann");
    Turn second = request("ann");
    pass(TIME_SLICE);
    assertThat(runs(second)).isFalse();
    assertThat(slow.isPreempted()).isFalse();

    Turn other = request("bob");
    assertThat(slow.isPreempted()).isTrue();
    assertThat(runs(other)).as("before the process has ended").isFalse();

    slow.close();
    assertThat(runs(other)).isTrue();
    assertThat(runs(second)).isFalse();
  }

  @Test
  void shouldLetAFileRunForItsTimeSlice() throws InterruptedException {
    Turn first = request("ann");
    pass(TIME_SLICE.minusNanos(1));
    request("bob");

    assertThat(first.isPreempted()).isFalse();
  }

  @Test
  void shouldGiveSlowFilesLongerTurnsInEachRound() throws InterruptedException {
    Turn current = request("user 0");
    int seconds = 0;
    for (int round = 1; round <= 4; round++) {
      Turn next = request("user " + round % 2);
      int previous = seconds;
      for (seconds = 0; !runs(next) && !current.isPreempted(); seconds++) {
        pass(Duration.ofSeconds(1));
      }
      assertThat(seconds).isGreaterThan(previous);
      current.close();
      current = next;
    }
  }

  @Test
  void shouldUseASecondProcessOnlyForAnotherUserBehindASlowFile() throws InterruptedException {
    scheduler = new WorkerScheduler(3, () -> nanos);
    request("ann");
    Turn same = request("ann");
    Turn other = request("bob");
    assertThat(runs(other)).isFalse();

    pass(PATIENCE);

    assertThat(runs(other)).isTrue();
    pass(PATIENCE);
    assertThat(runs(same)).isFalse();
  }
}
