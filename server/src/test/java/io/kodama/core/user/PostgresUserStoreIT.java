package io.kodama.core.user;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.SearchKeyRepair;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.core.user.UserStore.Credentials;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.core.user.UserStore.PromotionResult;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PostgresUserStoreIT {

  private StoreFixture store;

  @BeforeEach
  void open() {
    store = new StoreFixture();
  }

  @AfterEach
  void close() {
    store.close();
  }

  private NewUser newUser(String username, String displayName) {
    return new NewUser(
        new UserId(store.ids.incrementAndGet()), username, displayName, "hash of " + username, NOW);
  }

  @Test
  void shouldMakeTheFirstUserAdministratorAndNoOther() throws Exception {
    List<Callable<Optional<User>>> calls = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      NewUser user = newUser("first" + i, "x");
      calls.add(() -> store.register(user));
    }
    int admins = 0;
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Optional<User>> call : callers.invokeAll(calls)) {
        admins += call.get().orElseThrow().admin() ? 1 : 0;
      }
    }

    assertThat(admins).isEqualTo(1);
  }

  @Test
  void shouldNotMakeAdminAfterBulkCreation() {
    store.users(3);

    assertThat(store.register(newUser("late", "x")).orElseThrow().admin()).isFalse();
  }

  @Test
  void shouldRejectTakenUsernameIgnoringCase() {
    User ann = store.register(newUser("Ann", "Ann A.")).orElseThrow();

    assertThat(store.register(newUser("aNN", "x"))).isEmpty();
    assertThat(store.users.findCredentials("ANN"))
        .contains(new Credentials(ann, "hash of Ann", 0, false));
    assertThat(store.users.findCredentials("bob")).isEmpty();
    assertThat(store.users.find(ann.userId())).contains(ann);
  }

  @Test
  void shouldReturnUsersInOrderAndKeepExistingUnchanged() {
    User ann = store.register(newUser("ann", "Ann")).orElseThrow();

    List<User> users =
        store.users.createAll(
            List.of(
                newUser("zoe", "Z"),
                newUser("ANN", "other"),
                newUser("bob", "B"),
                newUser("Zoe", "again")));

    assertThat(users.stream().map(User::username)).containsExactly("zoe", "ann", "bob", "zoe");
    assertThat(users.get(1)).isEqualTo(ann);
    assertThat(store.users.findAll(List.of(ann.userId(), users.get(2).userId(), new UserId(9))))
        .containsExactlyInAnyOrder(ann, users.get(2));
  }

  @Test
  void shouldSearchNamesBySubstringBestMatchFirst() {
    store.users.createAll(
        List.of(
            newUser("alice", "Wonder"),
            newUser("bob", "Alan"),
            newUser("al_x", "x"),
            newUser("carl", "Bal"),
            newUser("dora", "Van Alst"),
            newUser("ålex", "木霊さん"),
            newUser("zed", "AL")));

    assertThat(names("AL")).containsExactly("zed", "al_x", "alice", "bob", "ålex", "dora", "carl");
    assertThat(names("al_")).containsExactly("al_x");
    assertThat(names("%")).isEmpty();
    assertThat(names("Å")).startsWith("al_x");
    assertThat(names("霊")).containsExactly("ålex");
    assertThat(names("onde")).containsExactly("alice");
    assertThat(store.users.search("al", 2)).hasSize(2);
    assertThat(store.users.search("", 10)).hasSize(7);
    assertThat(store.users.search(" \u200B", 10)).hasSize(7);
  }

  @Test
  void shouldFindNamesInAnySpelling() {
    store.users.createAll(
        List.of(newUser("tanaka", "田中　太郎"), newUser("sato", "サトウ ガク"), newUser("jose", "José")));

    for (String text : List.of("田中", "太郎", "田中太郎", "中 太", "ＴＡＮＡ")) {
      assertThat(names(text)).as(text).containsExactly("tanaka");
    }
    for (String text : List.of("さとう", "ｻﾄｳ", "が", "ｶﾞｸ", "か\u3099く")) {
      assertThat(names(text)).as(text).containsExactly("sato");
    }
    for (String text : List.of("JOSÉ", "jose\u0301", "osé")) {
      assertThat(names(text)).as(text).containsExactly("jose");
    }
  }

  /** The previous version writes no search keys, and leaves a stale key after a rename. */
  @Test
  void shouldFindUsersWrittenByPreviousVersion() {
    store.users.createAll(List.of(newUser("ann", "Ann"), newUser("bob", "Bob")));
    execute(
        "UPDATE users SET search_key = NULL WHERE username = 'ann'",
        "UPDATE users SET display_name = 'Robert', display_key = 'robert' WHERE username = 'bob'");
    assertThat(names("an")).containsExactly("ann");
    assertThat(names("robe")).containsExactly("bob");
    assertThat(names("nn")).isEmpty();

    SearchKeyRepair keys = new SearchKeyRepair(() -> StoreFixture.NOW);
    while (store.database.transact("mend", keys::step)) {}

    assertThat(names("nn")).containsExactly("ann");
    assertThat(names("ber")).containsExactly("bob");
    assertThat(names("bob")).containsExactly("bob");
  }

  private void execute(String... statements) {
    store.database.transact(
        "test",
        connection -> {
          try (var statement = connection.createStatement()) {
            for (String text : statements) {
              statement.executeUpdate(text);
            }
            return true;
          }
        });
  }

  private List<String> names(String text) {
    return store.users.search(text, 10).stream().map(User::username).toList();
  }

  @Test
  void shouldRename() {
    User ann = store.register(newUser("ann", "Ann")).orElseThrow();

    assertThat(store.users.rename(ann.userId(), "Annie", Instant.now()).orElseThrow().displayName())
        .isEqualTo("Annie");
    assertThat(names("annie")).containsExactly("ann");
    assertThat(store.users.rename(new UserId(1), "x", Instant.now())).isEmpty();
  }

  @Test
  void shouldAppointAdminsAndReturnUnknownNames() {
    store.users.createAll(List.of(newUser("ann", "A"), newUser("bob", "B")));

    assertThat(store.users.promoteToAdmin(List.of("ANN", "nobody", "ann"), Actor.OPERATOR, NOW))
        .isEqualTo(new PromotionResult(List.of("ann"), List.of("nobody")));
    assertThat(store.users.promoteToAdmin(List.of("ann"), Actor.OPERATOR, NOW))
        .isEqualTo(new PromotionResult(List.of(), List.of()));
    assertThat(store.users.findCredentials("ann").orElseThrow().user().admin()).isTrue();
    assertThat(store.users.findCredentials("bob").orElseThrow().user().admin()).isFalse();
  }
}
