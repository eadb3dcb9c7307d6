package io.kodama.feature.email;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.email.LetterStore.Queued;
import io.kodama.feature.email.LetterStore.Subject;
import io.kodama.feature.email.LetterStore.Waiting;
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
class PostgresLetterStoreIT {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration DAY = Duration.ofDays(1);

  private final StoreFixture store = new StoreFixture();
  private final LetterStore queue = new LetterStore(store.database);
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

  private Queued invite(int count, boolean limited, Instant now) {
    List<Invite> batch =
        Stream.generate(store.ids::incrementAndGet)
            .limit(count)
            .map(
                id ->
                    new Invite(id, ann, List.of(), 1, now, now.plus(DAY), id + "@a.example", null))
            .toList();
    return queue.addInvitations(batch, "en", limited, Actor.OPERATOR);
  }

  /** Empties the queue as the mailer does, and returns the emails that it would send. */
  private List<Subject> drain(Instant now) {
    List<Subject> sent = new ArrayList<>();
    for (Optional<Waiting> next = queue.take(now, HOUR);
        next.isPresent();
        next = queue.take(now, HOUR)) {
      Subject subject = next.get().subject();
      if (subject instanceof Subject.Forgotten || subject instanceof Subject.Joining) {
        queue.resolve(next.get(), now, now.plus(DAY));
      } else {
        sent.add(subject);
        queue.remove(next.get());
      }
    }
    return sent;
  }

  @Test
  void shouldAllowAHundredInvitationsInAnyDay() {
    assertThat(invite(60, true, NOW)).isEqualTo(new Queued.All());
    assertThat(invite(40, true, NOW.plus(HOUR))).isEqualTo(new Queued.All());

    Instant later = NOW.plus(Duration.ofHours(23));
    assertThat(invite(60, true, later)).isEqualTo(new Queued.OverDailyLimit(HOUR));
    assertThat(invite(61, true, later)).isEqualTo(new Queued.OverDailyLimit(HOUR.plus(HOUR)));
    assertThat(invite(60, true, NOW.plus(DAY))).isEqualTo(new Queued.All());
  }

  @Test
  void shouldHoldTheDailyLimitAgainstConcurrentRequests() throws Exception {
    Callable<Queued> request = () -> invite(40, true, NOW);
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      assertThat(callers.invokeAll(Collections.nCopies(4, request)))
          .map(Future::resultNow)
          .filteredOn(Queued.All.class::isInstance)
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
            .formatted(LetterStore.MOST - 99));

    assertThat(invite(100, true, NOW)).isEqualTo(new Queued.QueueFull());

    assertThat(invites.list(ann, NOW)).isEmpty();
    assertThat(invite(99, true, NOW)).isEqualTo(new Queued.All());
  }

  @Test
  void shouldStoreNothingWhenTheUserWouldHaveTooManyInvitations() {
    assertThat(invite(InviteStore.MOST - 1, false, NOW)).isEqualTo(new Queued.All());

    assertThat(invite(2, false, NOW)).isEqualTo(new Queued.TooManyActive());

    assertThat(invites.list(ann, NOW)).hasSize(InviteStore.MOST - 1);
  }

  @Test
  void shouldLimitResetEmailsPerAccountHoweverTheyAreRequested() {
    execute(
        "UPDATE users SET username_key = 'ann', email = 'ann@a.example' WHERE user_id = " + ann);
    for (int i = 0; i < 3; i++) {
      queue.addForgotten("Ann", "en", NOW);
      queue.addForgotten("ANN@a.example", "en", NOW);
      queue.addJoining("ann@a.example", "en", NOW);
    }
    assertThat(drain(NOW)).hasSize(3).containsOnly(new Subject.Reset(ann));

    queue.addJoining("ann@a.example", "en", NOW);
    queue.addReset(ann, "en", NOW);
    assertThat(drain(NOW.plus(HOUR).minusSeconds(1)))
        .as("only the reset by an administrator")
        .containsExactly(new Subject.Reset(ann));

    queue.addForgotten("ann", "en", NOW);
    assertThat(drain(NOW.plus(HOUR))).containsExactly(new Subject.Reset(ann));
  }
}
