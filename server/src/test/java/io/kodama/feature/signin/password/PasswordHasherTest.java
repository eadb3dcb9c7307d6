package io.kodama.feature.signin.password;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.feature.signin.password.PasswordHasher.Verdict;
import java.lang.Thread.State;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PasswordHasherTest {

  private final PasswordHasher hasher = new PasswordHasher(1, Duration.ofSeconds(60));

  @Test
  void shouldVerifyHashedPassword() {
    String hash = hasher.hash("correct horse 木霊").orElseThrow();

    assertThat(hash).startsWith("$argon2id$v=19$m=19456,t=2,p=1$");
    assertThat(hasher.verify("correct horse 木霊", hash)).isEqualTo(Verdict.MATCHES);
    assertThat(hasher.verify("correct horse 木霊 ", hash)).isEqualTo(Verdict.DIFFERS);
  }

  @Test
  void shouldSaltEachHash() {
    assertThat(hasher.hash("password")).isNotEqualTo(hasher.hash("password"));
  }

  @Test
  void shouldVerifyHashWithOtherParameters() {
    // Test vector from the reference implementation: argon2id, 2^8 KiB, 2 passes, 1 lane.
    String hash =
        "$argon2id$v=19$m=256,t=2,p=1$c29tZXNhbHQ$nf65EOgLrQMR/uIPnA4rEsF5h7TKyQwu9U1bMCHGi/4";

    assertThat(hasher.verify("password", hash)).isEqualTo(Verdict.MATCHES);
    assertThat(hasher.verify("Password", hash)).isEqualTo(Verdict.DIFFERS);
  }

  @Test
  void shouldNeverMatchWithoutAStoredHash() {
    assertThat(hasher.verify("nobody", null)).isEqualTo(Verdict.DIFFERS);
  }

  @Test
  void shouldReturnBusyWhenNoPermitIsAvailable() {
    PasswordHasher closed = new PasswordHasher(0, Duration.ZERO);

    assertThat(closed.hash("password")).isEmpty();
    assertThat(closed.verify("password", null)).isEqualTo(Verdict.BUSY);
  }

  @Test
  void shouldRejectImmediatelyWhenQueueIsFull() throws InterruptedException {
    PasswordHasher closed = new PasswordHasher(0, Duration.ofHours(1));
    List<Thread> waiting =
        IntStream.range(0, 64)
            .mapToObj(i -> Thread.startVirtualThread(() -> closed.hash("password")))
            .toList();
    await().until(() -> waiting.stream().allMatch(one -> one.getState() == State.TIMED_WAITING));

    assertThat(closed.hash("password")).isEmpty();

    waiting.forEach(Thread::interrupt);
    for (Thread one : waiting) {
      one.join();
    }
  }

  @Test
  void shouldRejectHashOfOtherAlgorithm() {
    assertThatThrownBy(() -> hasher.verify("password", "$2a$10$abc"))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
