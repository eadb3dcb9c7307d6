package io.kodama.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ReminderTest {

  private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - 5);
  private final Reminder reminder = new Reminder(clock::get);

  @Test
  void shouldSayItAtOnceAndThenOnceAMinute() {
    assertThat(reminder.isDue()).isTrue();
    assertThat(reminder.isDue()).isFalse();

    clock.addAndGet(Duration.ofSeconds(59).toNanos());
    assertThat(reminder.isDue()).isFalse();

    clock.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThat(reminder.isDue()).isTrue();
  }

  @Test
  void shouldSayTheNextFailureAtOnce() {
    assertThat(reminder.isDue()).isTrue();

    reminder.reset();

    assertThat(reminder.isDue()).isTrue();
  }
}
