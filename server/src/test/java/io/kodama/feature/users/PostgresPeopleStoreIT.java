package io.kodama.feature.users;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.users.PeopleStore.Change;
import io.kodama.feature.users.PeopleStore.Outcome;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PostgresPeopleStoreIT {

  private final StoreFixture store = new StoreFixture();
  private final PeopleStore people = new PeopleStore(store.database);

  @AfterEach
  void close() {
    store.close();
  }

  private Outcome change(UserId user, Optional<Boolean> admin, Optional<Boolean> deactivated) {
    Change change = new Change(Optional.empty(), Optional.empty(), admin, deactivated);
    return people.change(user, change, Actor.OPERATOR, NOW);
  }

  @Test
  void shouldKeepOneAdministratorWhenAllGiveUpAtOnce() throws Exception {
    List<UserId> users = store.users(12);
    users.forEach(user -> change(user, Optional.of(true), Optional.empty()));
    int refused = 0;
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Callable<Outcome>> calls =
          users.stream()
              .<Callable<Outcome>>map(
                  user ->
                      () ->
                          user.value() % 2 == 0
                              ? change(user, Optional.of(false), Optional.empty())
                              : change(user, Optional.empty(), Optional.of(true)))
              .toList();
      for (Future<Outcome> call : callers.invokeAll(calls)) {
        refused += call.get() instanceof Outcome.LastAdmin ? 1 : 0;
      }
    }

    assertThat(refused).isEqualTo(1);
  }

  @Test
  void shouldTellWhoseStandingChangedAndOfNobodyElse() {
    List<UserId> users = store.users(3);
    change(users.get(0), Optional.of(true), Optional.empty());
    change(users.get(1), Optional.of(false), Optional.of(false));

    assertThat(store.users.standingsSince(Instant.EPOCH))
        .singleElement()
        .satisfies(
            standing -> {
              assertThat(standing.userId()).isEqualTo(users.getFirst());
              assertThat(standing.admin()).isTrue();
            });
  }
}
