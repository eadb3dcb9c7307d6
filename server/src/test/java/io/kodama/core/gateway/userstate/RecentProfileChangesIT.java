package io.kodama.core.gateway.userstate;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.core.user.ProfileStore;
import io.kodama.model.UserId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecentProfileChangesIT {

  @Test
  void shouldForgetTheOldestProfileChanges() {
    try (StoreFixture store = new StoreFixture()) {
      ProfileStore profiles = new ProfileStore(store.database);
      List<UserId> users = store.users(3);
      RecentProfileChanges recent = new RecentProfileChanges(2);
      Stream.of(0, 1, 0, 2)
          .forEach(user -> recent.add(profiles.findUserProfiles(List.of(users.get(user)))));

      assertThat(recent.findAfter(1, users, _ -> true)).isNull();
      assertThat(recent.findAfter(2, users, _ -> true)).hasSize(2);
    }
  }
}
