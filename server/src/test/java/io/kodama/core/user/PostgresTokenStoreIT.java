package io.kodama.core.user;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.Right;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.core.user.TokenStore.ApiKey;
import io.kodama.core.user.TokenStore.Exchange;
import io.kodama.core.user.TokenStore.NewSignIn;
import io.kodama.core.user.TokenStore.RevokedSignIn;
import io.kodama.core.user.TokenStore.Rotation;
import io.kodama.core.user.TokenStore.SignIn;
import io.kodama.feature.signin.session.CredentialStore;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import io.kodama.platform.db.UnstorableException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PostgresTokenStoreIT {

  private static final DeviceId PHONE = new DeviceId("phone");
  private static final Instant EXPIRY = NOW.plusSeconds(3600);
  private static final Duration GRACE = Duration.ofSeconds(60);
  private static StoreFixture store;

  @BeforeAll
  static void open() {
    store = new StoreFixture();
  }

  @AfterAll
  static void close() {
    store.close();
  }

  private static TokenHash hash() {
    return new TokenHash("hash" + store.ids.incrementAndGet());
  }

  private record Family(long id, UserId user, TokenHash first) {
    Credential credential() {
      return Credential.ofSession(user, id);
    }
  }

  private static Family family() {
    Family family = new Family(store.ids.incrementAndGet(), store.user(), hash());
    start(family);
    return family;
  }

  private static void start(Family family) {
    store.tokens.startFamily(
        new NewSignIn(
            family.id(), family.user(), PHONE, "a phone", "192.0.2.7", family.first(), EXPIRY, 0),
        NOW);
  }

  private static Rotation rotate(TokenHash from, TokenHash to) {
    return rotate(from, to, NOW);
  }

  private static Rotation rotate(TokenHash from, TokenHash to, Instant now) {
    return store.tokens.rotate(new Exchange(from, to, EXPIRY, now, GRACE));
  }

  @Test
  void shouldChangeAPasswordAndEndOtherSignInsTogetherOrNeither() {
    Family one = family();
    Family other = new Family(store.ids.incrementAndGet(), one.user(), hash());
    start(other);
    String name = store.users.find(one.user()).orElseThrow().username();
    Instant unstorable = Instant.parse("+300000-01-01T00:00:00Z");

    assertThatThrownBy(
            () -> store.users.changePassword(one.user(), "new", one.credential(), unstorable))
        .isInstanceOf(UnstorableException.class);
    assertThat(store.users.credentials(name).orElseThrow().passwordHash()).isNotEqualTo("new");
    assertThat(store.tokens.signIns(one.user(), NOW)).hasSize(2);

    store.users.changePassword(one.user(), "new", one.credential(), NOW);
    assertThat(store.users.credentials(name).orElseThrow().passwordHash()).isEqualTo("new");
    assertThat(store.tokens.signIns(one.user(), NOW))
        .extracting(SignIn::id)
        .containsExactly(one.id());
  }

  @Test
  void shouldNotStartASessionWithAPasswordThatWasChangedMeanwhile() {
    Family late = new Family(store.ids.incrementAndGet(), store.user(), hash());
    store.users.changePassword(late.user(), "new", Credential.NONE, NOW);

    start(late);

    assertThat(store.tokens.signIns(late.user(), NOW)).isEmpty();
  }

  @Test
  void shouldListAndRevokeAUsersSignIns() {
    Family one = family();
    Family other = new Family(store.ids.incrementAndGet(), one.user(), hash());
    start(other);
    rotate(other.first(), hash());

    assertThat(store.tokens.signIns(one.user(), NOW))
        .containsExactly(
            new SignIn(other.id(), PHONE, "a phone", "192.0.2.7", NOW, NOW),
            new SignIn(one.id(), PHONE, "a phone", "192.0.2.7", NOW, NOW));
    assertThat(store.tokens.signIns(one.user(), EXPIRY)).isEmpty();

    assertThat(store.tokens.revokeSignIn(store.user(), one.id(), NOW)).isFalse();
    assertThat(store.tokens.revokeSignIn(one.user(), one.id(), NOW)).isTrue();
    assertThat(store.tokens.revokeSignIn(one.user(), one.id(), NOW)).isFalse();
    assertThat(store.tokens.signIns(one.user(), NOW))
        .extracting(SignIn::id)
        .containsExactly(other.id());

    CredentialStore credentials = new CredentialStore(store.database);
    credentials.revokeAll(one.user(), other.credential(), Actor.OPERATOR, NOW);
    assertThat(store.tokens.signIns(one.user(), NOW)).hasSize(1);
    credentials.revokeAll(one.user(), Credential.NONE, Actor.OPERATOR, NOW);
    assertThat(store.tokens.signIns(one.user(), NOW)).isEmpty();
    assertThat(store.tokens.revokedSince(NOW))
        .contains(new RevokedSignIn(one.id(), NOW), new RevokedSignIn(other.id(), NOW));
    assertThat(store.tokens.revokedSince(NOW.plusMillis(1)))
        .extracting(RevokedSignIn::id)
        .doesNotContain(one.id(), other.id());
  }

  @Test
  void shouldRevokeTheFamilyOfATokenThatComesBackAfterItsSuccessorWasUsed() {
    Family family = family();
    Rotation good = new Rotation.Rotated(family.id(), family.user(), PHONE);
    TokenHash second = hash();
    TokenHash third = hash();

    assertThat(rotate(family.first(), second)).isEqualTo(good);
    assertThat(rotate(second, third)).isEqualTo(good);
    assertThat(rotate(family.first(), hash())).isEqualTo(new Rotation.Reused(family.user()));
    assertThat(rotate(third, hash())).isEqualTo(new Rotation.Unknown());
  }

  @Test
  void shouldRepeatAnExchangeWhoseAnswerWasLost() {
    Family family = family();
    Rotation good = new Rotation.Rotated(family.id(), family.user(), PHONE);
    TokenHash lost = hash();
    TokenHash arrived = hash();

    assertThat(rotate(family.first(), lost)).isEqualTo(good);
    assertThat(rotate(family.first(), arrived, NOW.plus(GRACE))).isEqualTo(good);
    Instant later = NOW.plusSeconds(600);
    assertThat(rotate(arrived, hash(), later)).isEqualTo(good);

    assertThat(rotate(lost, hash(), later.plus(GRACE).plusMillis(1)))
        .as("a successor that somebody else holds")
        .isEqualTo(new Rotation.Reused(family.user()));
  }

  @Test
  void shouldRevokeTheFamilyOfATokenThatComesBackTooLate() {
    Family family = family();
    TokenHash next = hash();
    rotate(family.first(), next);

    assertThat(rotate(family.first(), hash(), NOW.plus(GRACE).plusMillis(1)))
        .isEqualTo(new Rotation.Reused(family.user()));
    assertThat(rotate(next, hash())).isEqualTo(new Rotation.Unknown());
  }

  @Test
  void shouldKnowTheOrderOfExchangesByServersWhoseClocksDiffer() {
    Family family = family();
    Instant behind = NOW.minusSeconds(5);
    TokenHash second = hash();
    rotate(family.first(), second, NOW);
    rotate(second, hash(), behind);

    assertThat(rotate(family.first(), hash(), behind))
        .isEqualTo(new Rotation.Reused(family.user()));
  }

  @Test
  void shouldAnswerAllOfManySimultaneousExchangesAndThenOnlyWhatCameOfThem() throws Exception {
    for (int round = 0; round < 10; round++) {
      Family family = family();
      Rotation good = new Rotation.Rotated(family.id(), family.user(), PHONE);
      List<TokenHash> next = List.of(hash(), hash(), hash(), hash());

      assertThat(together(next, to -> rotate(family.first(), to))).containsOnly(good);
      assertThat(together(next, from -> rotate(from, hash()))).containsOnly(good);
      assertThat(rotate(family.first(), hash())).isEqualTo(new Rotation.Reused(family.user()));
    }
  }

  private static List<Rotation> together(List<TokenHash> tokens, Function<TokenHash, Rotation> call)
      throws Exception {
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Rotation> answers = new ArrayList<>();
      for (Future<Rotation> answer :
          callers.invokeAll(
              tokens.stream().<Callable<Rotation>>map(token -> () -> call.apply(token)).toList())) {
        answers.add(answer.get());
      }
      return answers;
    }
  }

  @Test
  void shouldNotKnowExpiredAndForeignTokens() {
    Family family = family();

    assertThat(rotate(family.first(), hash(), EXPIRY.plusMillis(1)))
        .isEqualTo(new Rotation.Unknown());
    assertThat(rotate(hash(), hash())).isEqualTo(new Rotation.Unknown());
  }

  @Test
  void shouldRevokeAFamily() {
    Family family = family();

    assertThat(store.tokens.revokeFamily(family.first(), NOW)).isTrue();
    assertThat(store.tokens.revokeFamily(hash(), NOW)).isFalse();
    assertThat(rotate(family.first(), hash())).isEqualTo(new Rotation.Unknown());
  }

  @Test
  void shouldKnowApiKeysUntilTheyAreRevoked() {
    TokenHash hash = hash();
    store.tokens.addApiKey("shop", hash, Set.of(Right.READ), NOW);

    assertThat(store.tokens.apiKey(hash))
        .contains(new ApiKey(1, "shop", Set.of(Right.READ), NOW, Optional.empty()));
    assertThat(store.tokens.apiKey(hash())).isEmpty();
    assertThatThrownBy(
            () -> store.tokens.addApiKey("shop", hash(), EnumSet.allOf(Right.class), NOW))
        .isInstanceOf(UnstorableException.class);
    assertThat(store.tokens.revokeApiKey("shop", NOW.plusSeconds(1))).isTrue();
    assertThat(store.tokens.revokeApiKey("shop", NOW)).isFalse();
    assertThat(store.tokens.apiKey(hash)).isEmpty();
    store.tokens.addApiKey("shop", hash(), EnumSet.allOf(Right.class), NOW.plusSeconds(2));
    assertThat(store.tokens.apiKeys())
        .containsExactly(
            new ApiKey(1, "shop", Set.of(Right.READ), NOW, Optional.of(NOW.plusSeconds(1))),
            new ApiKey(
                3, "shop", EnumSet.allOf(Right.class), NOW.plusSeconds(2), Optional.empty()));
  }
}
