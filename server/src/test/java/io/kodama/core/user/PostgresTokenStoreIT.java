package io.kodama.core.user;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.audit.Action;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.Right;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.core.user.TokenStore.NewSession;
import io.kodama.core.user.TokenStore.RevokedSession;
import io.kodama.core.user.TokenStore.RotationRequest;
import io.kodama.core.user.TokenStore.RotationResult;
import io.kodama.core.user.TokenStore.Session;
import io.kodama.feature.signin.session.CredentialStore;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import io.kodama.platform.db.UnstorableException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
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
    store.tokens.createSession(
        new NewSession(
            family.id(),
            family.user(),
            PHONE,
            "a phone",
            "192.0.2.7",
            family.first(),
            EXPIRY,
            0,
            Authentication.of(Authentication.Method.PASSWORD, NOW)),
        NOW);
  }

  private static RotationResult rotate(TokenHash from, TokenHash to) {
    return rotate(from, to, NOW);
  }

  private static RotationResult rotate(TokenHash from, TokenHash to, Instant now) {
    return store.tokens.rotate(new RotationRequest(from, to, EXPIRY, now, GRACE));
  }

  @Test
  void shouldChangePasswordAndRevokeOtherSessionsAtomically() {
    Family one = family();
    Family other = new Family(store.ids.incrementAndGet(), one.user(), hash());
    start(other);
    String name = store.users.find(one.user()).orElseThrow().username();
    Instant unstorable = Instant.parse("+300000-01-01T00:00:00Z");

    assertThatThrownBy(
            () -> store.users.changePassword(one.user(), "new", one.credential(), unstorable))
        .isInstanceOf(UnstorableException.class);
    assertThat(store.users.findCredentials(name).orElseThrow().passwordHash()).isNotEqualTo("new");
    assertThat(store.tokens.listSessions(one.user(), NOW)).hasSize(2);

    store.users.changePassword(one.user(), "new", one.credential(), NOW);
    assertThat(store.users.findCredentials(name).orElseThrow().passwordHash()).isEqualTo("new");
    assertThat(store.tokens.listSessions(one.user(), NOW))
        .extracting(Session::id)
        .containsExactly(one.id());
  }

  @Test
  void shouldNotStartSessionAfterPasswordWasChanged() {
    Family late = new Family(store.ids.incrementAndGet(), store.user(), hash());
    store.users.changePassword(late.user(), "new", Credential.NONE, NOW);

    start(late);

    assertThat(store.tokens.listSessions(late.user(), NOW)).isEmpty();
  }

  @Test
  void shouldListAndRevokeSessions() {
    Family one = family();
    Family other = new Family(store.ids.incrementAndGet(), one.user(), hash());
    start(other);
    rotate(other.first(), hash());

    assertThat(store.tokens.listSessions(one.user(), NOW))
        .containsExactly(
            new Session(other.id(), PHONE, "a phone", "192.0.2.7", NOW, NOW),
            new Session(one.id(), PHONE, "a phone", "192.0.2.7", NOW, NOW));
    assertThat(store.tokens.listSessions(one.user(), EXPIRY)).isEmpty();

    assertThat(store.tokens.revokeSession(store.user(), one.id(), Action.SIGNED_OUT, NOW))
        .isFalse();
    assertThat(store.tokens.revokeSession(one.user(), one.id(), Action.SIGNED_OUT, NOW)).isTrue();
    assertThat(store.tokens.revokeSession(one.user(), one.id(), Action.SIGNED_OUT, NOW)).isFalse();
    assertThat(store.tokens.listSessions(one.user(), NOW))
        .extracting(Session::id)
        .containsExactly(other.id());

    CredentialStore credentials = new CredentialStore(store.database);
    credentials.revokeAll(one.user(), other.credential(), Actor.OPERATOR, NOW);
    assertThat(store.tokens.listSessions(one.user(), NOW)).hasSize(1);
    credentials.revokeAll(one.user(), Credential.NONE, Actor.OPERATOR, NOW);
    assertThat(store.tokens.listSessions(one.user(), NOW)).isEmpty();
    assertThat(store.tokens.listRevokedSince(NOW))
        .contains(new RevokedSession(one.id(), NOW), new RevokedSession(other.id(), NOW));
    assertThat(store.tokens.listRevokedSince(NOW.plusMillis(1)))
        .extracting(RevokedSession::id)
        .doesNotContain(one.id(), other.id());
  }

  @Test
  void shouldRevokeFamilyWhenTokenIsReusedAfterItsSuccessor() {
    Family family = family();
    RotationResult good = new RotationResult.Rotated(family.id(), family.user(), PHONE);
    TokenHash second = hash();
    TokenHash third = hash();

    assertThat(rotate(family.first(), second)).isEqualTo(good);
    assertThat(rotate(second, third)).isEqualTo(good);
    assertThat(rotate(family.first(), hash())).isEqualTo(new RotationResult.Reused(family.user()));
    assertThat(rotate(third, hash())).isEqualTo(new RotationResult.Unknown());
  }

  @Test
  void shouldAllowRetryOfRotationWhoseResponseWasLost() {
    Family family = family();
    RotationResult good = new RotationResult.Rotated(family.id(), family.user(), PHONE);
    TokenHash lost = hash();
    TokenHash arrived = hash();

    assertThat(rotate(family.first(), lost)).isEqualTo(good);
    assertThat(rotate(family.first(), arrived, NOW.plus(GRACE))).isEqualTo(good);
    Instant later = NOW.plusSeconds(600);
    assertThat(rotate(arrived, hash(), later)).isEqualTo(good);

    assertThat(rotate(lost, hash(), later.plus(GRACE).plusMillis(1)))
        .as("a successor token held by another client")
        .isEqualTo(new RotationResult.Reused(family.user()));
  }

  @Test
  void shouldRevokeFamilyWhenTokenIsReusedAfterGracePeriod() {
    Family family = family();
    TokenHash next = hash();
    rotate(family.first(), next);

    assertThat(rotate(family.first(), hash(), NOW.plus(GRACE).plusMillis(1)))
        .isEqualTo(new RotationResult.Reused(family.user()));
    assertThat(rotate(next, hash())).isEqualTo(new RotationResult.Unknown());
  }

  @Test
  void shouldOrderRotationsDespiteClockSkew() {
    Family family = family();
    Instant behind = NOW.minusSeconds(5);
    TokenHash second = hash();
    rotate(family.first(), second, NOW);
    rotate(second, hash(), behind);

    assertThat(rotate(family.first(), hash(), behind))
        .isEqualTo(new RotationResult.Reused(family.user()));
  }

  @Test
  void shouldAcceptConcurrentRotationsThenOnlyTheirSuccessors() throws Exception {
    for (int round = 0; round < 10; round++) {
      Family family = family();
      RotationResult good = new RotationResult.Rotated(family.id(), family.user(), PHONE);
      List<TokenHash> next = List.of(hash(), hash(), hash(), hash());

      assertThat(runConcurrently(next, to -> rotate(family.first(), to))).containsOnly(good);
      assertThat(runConcurrently(next, from -> rotate(from, hash()))).containsOnly(good);
      assertThat(rotate(family.first(), hash()))
          .isEqualTo(new RotationResult.Reused(family.user()));
    }
  }

  private static List<RotationResult> runConcurrently(
      List<TokenHash> tokens, Function<TokenHash, RotationResult> call) throws Exception {
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      List<RotationResult> results = new ArrayList<>();
      for (Future<RotationResult> result :
          callers.invokeAll(
              tokens.stream()
                  .<Callable<RotationResult>>map(token -> () -> call.apply(token))
                  .toList())) {
        results.add(result.get());
      }
      return results;
    }
  }

  @Test
  void shouldRejectExpiredAndUnknownTokens() {
    Family family = family();

    assertThat(rotate(family.first(), hash(), EXPIRY.plusMillis(1)))
        .isEqualTo(new RotationResult.Unknown());
    assertThat(rotate(hash(), hash())).isEqualTo(new RotationResult.Unknown());
  }

  @Test
  void shouldRevokeAFamily() {
    Family family = family();

    assertThat(store.tokens.revokeFamily(family.first(), NOW)).isTrue();
    assertThat(store.tokens.revokeFamily(hash(), NOW)).isFalse();
    assertThat(rotate(family.first(), hash())).isEqualTo(new RotationResult.Unknown());
  }

  @Test
  void shouldFindApiKeyUntilRevoked() {
    TokenHash hash = hash();
    ApiKeyStore keys = new ApiKeyStore(store.tokens.database());
    Set<Right> all = EnumSet.allOf(Right.class);
    assertThat(keys.add("shop", hash, Set.of(Right.READ), null, NOW)).isPresent();

    assertThat(keys.find(hash))
        .contains(new ApiKey(1, "shop", Set.of(Right.READ), NOW, null, null));
    assertThat(keys.find(hash())).isEmpty();
    assertThat(keys.add("shop", hash(), all, null, NOW)).isEmpty();
    assertThat(keys.revoke(1, NOW.plusSeconds(1))).isTrue();
    assertThat(keys.revoke(1, NOW)).isFalse();
    assertThat(keys.find(hash)).isEmpty();
    assertThat(keys.add("shop", hash(), all, null, NOW.plusSeconds(2))).isPresent();
    assertThat(keys.list())
        .containsExactly(
            new ApiKey(1, "shop", Set.of(Right.READ), NOW, null, NOW.plusSeconds(1)),
            new ApiKey(3, "shop", all, NOW.plusSeconds(2), null, null));
  }
}
