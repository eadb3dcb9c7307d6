package io.kodama.feature.email;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.email.EmailOutbox.EnqueueResult;
import io.kodama.feature.email.EmailOutbox.Purpose;
import io.kodama.feature.email.EmailOutbox.QueuedEmail;
import io.kodama.feature.invitations.GuestTerms;
import io.kodama.feature.invitations.InviteStore;
import io.kodama.feature.invitations.InviteStore.Invite;
import io.kodama.model.UserId;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the limits of the email queue. */
class PostgresEmailOutboxIT {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration DAY = Duration.ofDays(1);

  private final StoreFixture store = new StoreFixture();
  private final EmailOutbox queue = new EmailOutbox(store.database);
  private final InviteStore invites = new InviteStore(store.database);
  private final UserId ann = store.user();

  @AfterEach
  void close() {
    store.close();
  }

  private void execute(String sql) {
    store.database.autocommit(
        "test",
        connection -> {
          try (Statement statement = connection.createStatement()) {
            return statement.execute(sql);
          }
        });
  }

  private EnqueueResult invite(int count, boolean limited, Instant now) {
    List<Invite> batch =
        Stream.generate(store.ids::incrementAndGet)
            .limit(count)
            .map(
                id ->
                    new Invite(
                        id,
                        ann,
                        List.of(),
                        1,
                        now,
                        now.plus(DAY),
                        id + "@a.example",
                        null,
                        GuestTerms.NONE))
            .toList();
    return queue.enqueueInvitations(batch, "en", limited, Actor.OPERATOR);
  }

  /** Empties the queue as the mailer does, and returns the emails that it would send. */
  private List<Purpose> drain(Instant now) {
    List<Purpose> sent = new ArrayList<>();
    for (Optional<QueuedEmail> next = queue.leaseNext(now, HOUR);
        next.isPresent();
        next = queue.leaseNext(now, HOUR)) {
      Purpose subject = next.get().purpose();
      if (subject instanceof Purpose.ForgotPassword
          || subject instanceof Purpose.SelfRegistration) {
        queue.resolve(next.get(), now, now.plus(DAY));
      } else {
        sent.add(subject);
        queue.delete(next.get());
      }
    }
    return sent;
  }

  @Test
  void shouldAllowAHundredInvitationsInAnyDay() {
    assertThat(invite(60, true, NOW)).isEqualTo(new EnqueueResult.Enqueued());
    assertThat(invite(40, true, NOW.plus(HOUR))).isEqualTo(new EnqueueResult.Enqueued());

    Instant later = NOW.plus(Duration.ofHours(23));
    assertThat(invite(60, true, later)).isEqualTo(new EnqueueResult.OverDailyLimit(HOUR));
    assertThat(invite(61, true, later))
        .isEqualTo(new EnqueueResult.OverDailyLimit(HOUR.plus(HOUR)));
    assertThat(invite(60, true, NOW.plus(DAY))).isEqualTo(new EnqueueResult.Enqueued());
  }

  @Test
  void shouldHoldTheDailyLimitAgainstConcurrentRequests() throws Exception {
    Callable<EnqueueResult> request = () -> invite(40, true, NOW);
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      assertThat(callers.invokeAll(Collections.nCopies(4, request)))
          .map(Future::resultNow)
          .filteredOn(EnqueueResult.Enqueued.class::isInstance)
          .hasSize(2);
    }
  }

  @Test
  void shouldStoreAndChargeNothingWhenTheBatchDoesNotFitTheQueue() {
    execute(
        """
        INSERT INTO letters (kind, typed, language, created_at, due_at)
        SELECT 'forgotten', 'x', 'en', now(), now() FROM generate_series(1, %d)
        """
            .formatted(EmailOutbox.MAX_QUEUE_SIZE - 99));

    assertThat(invite(100, true, NOW)).isEqualTo(new EnqueueResult.QueueFull());

    assertThat(invites.list(ann, NOW)).isEmpty();
    assertThat(invite(99, true, NOW)).isEqualTo(new EnqueueResult.Enqueued());
  }

  @Test
  void shouldStoreNothingWhenTheUserWouldHaveTooManyInvitations() {
    assertThat(invite(InviteStore.MAX_ACTIVE_PER_USER - 1, false, NOW))
        .isEqualTo(new EnqueueResult.Enqueued());

    assertThat(invite(2, false, NOW)).isEqualTo(new EnqueueResult.TooManyActive());

    assertThat(invites.list(ann, NOW)).hasSize(InviteStore.MAX_ACTIVE_PER_USER - 1);
  }

  @Test
  void shouldLimitResetEmailsPerAccountAcrossRequestTypes() {
    execute(
        "UPDATE users SET username_key = 'ann', email = 'ann@a.example' WHERE user_id = " + ann);
    for (int i = 0; i < 3; i++) {
      queue.enqueueForgotPassword("Ann", "en", NOW);
      queue.enqueueForgotPassword("ANN@a.example", "en", NOW);
      queue.enqueueSelfRegistration("ann@a.example", "en", NOW);
    }
    assertThat(drain(NOW)).hasSize(3).containsOnly(new Purpose.PasswordReset(ann));

    queue.enqueueSelfRegistration("ann@a.example", "en", NOW);
    queue.enqueuePasswordReset(ann, "en", NOW);
    assertThat(drain(NOW.plus(HOUR).minusSeconds(1)))
        .as("only the reset by an administrator")
        .containsExactly(new Purpose.PasswordReset(ann));

    queue.enqueueForgotPassword("ann", "en", NOW);
    assertThat(drain(NOW.plus(HOUR))).containsExactly(new Purpose.PasswordReset(ann));
  }
}
