package io.kodama.feature.users;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.core.user.DeactivationSource;
import io.kodama.core.user.StatusChange;
import io.kodama.feature.users.UserAdminStore.Update;
import io.kodama.feature.users.UserAdminStore.UpdateResult;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PostgresUserAdminStoreIT {

  private final StoreFixture store = new StoreFixture();
  private final UserAdminStore userAdmin = new UserAdminStore(store.database);

  @AfterEach
  void close() {
    store.close();
  }

  private UpdateResult change(UserId user, Optional<Boolean> admin, Optional<Boolean> deactivated) {
    Optional<StatusChange> status =
        deactivated.map(on -> new StatusChange(DeactivationSource.CLI, on));
    Update change = new Update(Optional.empty(), Optional.empty(), admin, status);
    return userAdmin.update(user, change, Actor.OPERATOR, NOW);
  }

  @Test
  void shouldKeepOneAdminWhenAllStepDownConcurrently() throws Exception {
    List<UserId> users = store.users(12);
    users.forEach(user -> change(user, Optional.of(true), Optional.empty()));
    int rejected = 0;
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Callable<UpdateResult>> calls =
          users.stream()
              .<Callable<UpdateResult>>map(
                  user ->
                      () ->
                          user.value() % 2 == 0
                              ? change(user, Optional.of(false), Optional.empty())
                              : change(user, Optional.empty(), Optional.of(true)))
              .toList();
      for (Future<UpdateResult> call : callers.invokeAll(calls)) {
        rejected += call.get() instanceof UpdateResult.LastAdmin ? 1 : 0;
      }
    }

    assertThat(rejected).isEqualTo(1);
  }

  @Test
  void shouldListOnlyUsersWhoseAccountStatusChanged() {
    List<UserId> users = store.users(3);
    change(users.get(0), Optional.of(true), Optional.empty());
    change(users.get(1), Optional.of(false), Optional.of(false));

    assertThat(store.users.listChangedStatuses())
        .singleElement()
        .satisfies(
            status -> {
              assertThat(status.userId()).isEqualTo(users.getFirst());
              assertThat(status.admin()).isTrue();
            });
  }
}
