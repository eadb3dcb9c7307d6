package io.kodama.feature.signin.password;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.feature.signin.password.PasswordHasher.Verdict;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.FairShare.Permit;
import io.kodama.platform.capacity.TestRequester;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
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
    FairShare slots = PasswordHasher.newSlots(1, Duration.ZERO);
    PasswordHasher closed = new PasswordHasher(slots, 64);
    slots.acquire("other");

    assertThat(closed.hash("password")).isEmpty();
    assertThat(closed.verify("password", null)).isEqualTo(Verdict.BUSY);
  }

  @Test
  void shouldRejectOnlyTheRequesterThatFillsTheQueue() {
    FairShare slots = PasswordHasher.newSlots(1, Duration.ofHours(1));
    PasswordHasher shared = new PasswordHasher(slots, 64);
    Permit running = slots.acquire("greedy");
    TestRequester greedy = new TestRequester("greedy");
    var queued =
        Stream.generate(() -> greedy.start(() -> shared.verify("a", null))).limit(64).toList();
    await().until(() -> slots.waiting() == 64);
    assertThat(greedy.call(() -> shared.hash("a"))).isEmpty();

    var other = new TestRequester("other").start(() -> shared.verify("a", null));
    await().until(() -> queued.stream().anyMatch(CompletableFuture::isDone));
    greedy.cancellation().cancel();
    assertThat(queued).extracting(CompletableFuture::join).containsOnly(Verdict.BUSY);
    running.close();

    assertThat(other.join()).isEqualTo(Verdict.DIFFERS);
  }

  @Test
  void shouldRejectHashOfOtherAlgorithm() {
    assertThatThrownBy(() -> hasher.verify("password", "$2a$10$abc"))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
