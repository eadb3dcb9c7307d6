package io.kodama.feature.invitations;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.permissions.TeamPermission;
import io.kodama.core.store.Actor;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.feature.invitations.InviteStore.Invite;
import io.kodama.feature.signin.RegistrationGrant;
import io.kodama.feature.signin.RegistrationGrant.Outcome;
import io.kodama.feature.signin.RegistrationStore;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the grants that allow users to register. */
class PostgresInviteStoreIT {

  private static final TokenHash CODE = new TokenHash("hash of a code");

  private final StoreFixture store = new StoreFixture();
  private final InviteStore invites = new InviteStore(store.database);

  @AfterEach
  void close() {
    store.close();
  }

  private Outcome register(RegistrationGrant grant) {
    long id = store.ids.incrementAndGet();
    NewUser user = new NewUser(new UserId(id), "new" + id, "New", "hash", NOW);
    return new RegistrationStore(store.database).create(user, grant, Actor.OPERATOR);
  }

  @Test
  void shouldEnforceMaxUsesForConcurrentRegistrations() throws Exception {
    UserId ann = store.user();
    RoomId room = store.group(List.of(ann));
    invites.add(
        new Invite(
            1,
            ann,
            List.of(room),
            3,
            NOW,
            NOW.plus(Duration.ofDays(1)),
            null,
            null,
            GuestTerms.NONE),
        CODE,
        Actor.OPERATOR);
    List<Callable<Outcome>> calls = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      calls.add(
          () ->
              register(
                  new RegistrationGrant.Invited(
                      CODE,
                      new InvitationPolicy(
                          _ -> Set.of(TeamPermission.values()), _ -> false, _ -> true))));
    }
    int created = 0;
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Outcome> call : callers.invokeAll(calls)) {
        created += call.get() instanceof Outcome.Created ? 1 : 0;
      }
    }

    assertThat(created).isEqualTo(3);
    assertThat(store.rooms.find(room).orElseThrow().membersCount()).isEqualTo(4);
    assertThat(invites.list(ann, NOW)).isEmpty();
  }

  /** Otherwise a server with closed registration from its first start could never be used. */
  @Test
  void shouldAdmitOnlyFirstUser() {
    assertThat(register(new RegistrationGrant.FirstUser()))
        .isInstanceOfSatisfying(
            Outcome.Created.class, created -> assertThat(created.user().admin()).isTrue());
    assertThat(register(new RegistrationGrant.FirstUser())).isEqualTo(new Outcome.NotAllowed());
    assertThat(
            new RegistrationStore(store.database)
                .isGrantValid(new RegistrationGrant.FirstUser(), NOW))
        .isFalse();
  }
}
