package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.client.TokenSupplier.Need;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.ProblemException;
import io.kodama.client.http.Session;
import io.kodama.client.http.StubServer;
import io.kodama.client.http.StubServer.RecordedRequest;
import io.kodama.client.http.StubServer.StubResponse;
import io.kodama.client.http.User;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RefreshingTokensIT {

  private static final Session FIRST =
      new Session(new User("1", "alice", null), "access0", "refresh0", 900, "phone");

  private final StubServer server = new StubServer();
  private final KodamaApi api = KodamaApi.at(server.uri());
  private final List<Session> rotated = new CopyOnWriteArrayList<>();
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private int issued;

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void shouldReuseTokenWhileValid() {
    RefreshingTokens tokens = resumeSession();

    assertThat(tokens.token(Need.CONNECT))
        .isEqualTo(new AccessToken("access0", now.plusSeconds(900)));
    now = now.plusSeconds(869);
    assertThat(tokens.get()).isEqualTo("access0");
    assertThat(server.requests()).isEmpty();
    assertThat(rotated).isEmpty();
  }

  @Test
  void shouldRefreshBeforeExpiryAndOnRequest() {
    server.respondWith(this::issueSession);
    RefreshingTokens tokens = resumeSession();
    now = now.plusSeconds(870);

    assertThat(tokens.token(Need.CONNECT))
        .isEqualTo(new AccessToken("access1", now.plusSeconds(900)));
    assertThat(tokens.token(Need.FRESH).value()).isEqualTo("access2");
    assertThat(tokens.get()).isEqualTo("access2");
    assertThat(server.requests())
        .extracting(request -> request.body().path("refresh_token").asText())
        .containsExactly("refresh0", "refresh1");
    assertThat(rotated).extracting(Session::refreshToken).containsExactly("refresh1", "refresh2");
  }

  @Test
  void shouldNotReuseRefreshTokenUnderConcurrency() {
    Set<String> used = new HashSet<>();
    List<String> reused = new CopyOnWriteArrayList<>();
    server.respondWith(
        request -> {
          synchronized (used) {
            String token = request.body().path("refresh_token").asText();
            if (!used.add(token)) {
              reused.add(token);
            }
            return issueSession(request);
          }
        });
    RefreshingTokens tokens = resumeSession();
    now = now.plusSeconds(5_000);
    List<CompletableFuture<String>> all = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      CompletableFuture<String> one = new CompletableFuture<>();
      Need need = i % 4 == 0 ? Need.FRESH : Need.CONNECT;
      Thread.ofVirtual().start(() -> one.complete(tokens.token(need).value()));
      all.add(one);
    }
    all.forEach(CompletableFuture::join);

    assertThat(reused).isEmpty();
    assertThat(used).hasSizeBetween(5, 6);
  }

  @Test
  void shouldKeepRefreshTokenAfterTemporaryFailure() {
    URI nowhere;
    try (StubServer gone = new StubServer()) {
      nowhere = gone.uri();
    }
    RefreshingTokens unreachable =
        new RefreshingTokens(KodamaApi.at(nowhere), FIRST, null, rotated::add, () -> now);
    assertThatThrownBy(() -> unreachable.token(Need.FRESH))
        .isInstanceOf(UncheckedIOException.class);

    server.respondWith(StubResponse.problem(503, "busy", "2"));
    RefreshingTokens tokens = resumeSession();
    assertThatThrownBy(() -> tokens.token(Need.FRESH)).isInstanceOf(ProblemException.class);
    server.respondWith(this::issueSession);
    assertThat(tokens.token(Need.FRESH).value()).isEqualTo("access1");
    assertThat(server.requests())
        .extracting(request -> request.body().path("refresh_token").asText())
        .containsExactly("refresh0", "refresh0");
  }

  static List<StubResponse> foreignAnswers() {
    String page = "<html>Sign in to the hotel's network</html>";
    return List.of(
        new StubResponse(200, "text/html", page, ""),
        new StubResponse(200, "", "", ""),
        StubResponse.json(200, "{\"ok\":true}"),
        StubResponse.json(200, "null"),
        StubResponse.json(401, "{\"code\":401}"),
        new StubResponse(401, "text/html", page, ""),
        new StubResponse(403, "text/html", page, ""),
        new StubResponse(404, "text/html", page, ""),
        new StubResponse(502, "text/html", page, ""),
        new StubResponse(503, "text/html", page, "7"));
  }

  @ParameterizedTest
  @MethodSource("foreignAnswers")
  void shouldKeepSessionAfterProxyResponse(StubResponse proxyResponse) {
    server.respondWith(proxyResponse);
    RefreshingTokens resuming = resumeSession();
    assertThatThrownBy(() -> resuming.token(Need.FRESH)).isInstanceOf(ProblemException.class);
    RefreshingTokens signingIn = RefreshingTokens.signingIn(api, "alice", "pw", "phone");
    assertThatThrownBy(() -> signingIn.token(Need.CONNECT)).isInstanceOf(ProblemException.class);

    server.respondWith(this::issueSession);
    assertThat(resuming.token(Need.FRESH).value()).isEqualTo("access1");
    assertThat(signingIn.token(Need.CONNECT).value()).isEqualTo("access2");
    assertThat(rotated).extracting(Session::refreshToken).containsExactly("refresh1");
  }

  @Test
  void shouldRetryRefreshWhenResponseIsLost() {
    AtomicBoolean first = new AtomicBoolean(true);
    server.respondWith(
        request ->
            first.getAndSet(false)
                ? new StubResponse(502, "text/html", "", "")
                : issueSession(request));

    assertThat(resumeSession().token(Need.FRESH).value()).isEqualTo("access1");
    assertThat(server.requests())
        .extracting(request -> request.body().path("refresh_token").asText())
        .containsExactly("refresh0", "refresh0");
  }

  @Test
  void shouldFailWhenRefreshTokenIsInvalid() {
    server.respondWith(StubResponse.problem(401, "invalid_refresh_token", ""));

    assertThatThrownBy(() -> resumeSession().token(Need.FRESH))
        .isInstanceOf(UnauthenticatedException.class)
        .hasMessageContaining("invalid_refresh_token");
  }

  @Test
  void shouldSignInOnFirstUseAndWhenRefreshTokenIsInvalid() {
    server.respondWith(
        request ->
            request.target().endsWith("/refresh")
                ? StubResponse.problem(401, "invalid_refresh_token", "")
                : issueSession(request));
    RefreshingTokens tokens = RefreshingTokens.signingIn(api, "alice", "pw", "phone");

    assertThat(server.requests()).isEmpty();
    assertThat(tokens.token(Need.CONNECT).value()).isEqualTo("access1");
    assertThat(tokens.token(Need.FRESH).value()).isEqualTo("access2");
    assertThat(server.requests())
        .extracting(RecordedRequest::target)
        .containsExactly(
            "POST /api/v1/auth/login", "POST /api/v1/auth/refresh", "POST /api/v1/auth/login");
    assertThat(server.requests().getFirst().body().path("device_id").asText()).isEqualTo("phone");
  }

  @Test
  void shouldDistinguishWrongPasswordFromRateLimit() {
    RefreshingTokens tokens = RefreshingTokens.signingIn(api, "alice", "pw", "phone");
    server.respondWith(StubResponse.problem(429, "rate_limited", "9"));
    assertThatThrownBy(() -> tokens.token(Need.CONNECT))
        .isInstanceOfSatisfying(
            ProblemException.class,
            e -> assertThat(e.retryAfter()).isEqualTo(Duration.ofSeconds(9)));

    server.respondWith(StubResponse.problem(401, "wrong_credentials", ""));
    assertThatThrownBy(() -> tokens.token(Need.CONNECT))
        .isInstanceOf(UnauthenticatedException.class);
  }

  @Test
  void shouldShareTokensBetweenHttpAndWebSocket() {
    server.respondWith(
        request ->
            request.target().endsWith("/me")
                ? StubResponse.json(200, "{\"user_id\":\"1\",\"username\":\"alice\"}")
                : issueSession(request));
    RefreshingTokens tokens = RefreshingTokens.signingIn(api, "alice", "pw", "phone");
    String live = tokens.token(Need.CONNECT).value();
    api.as(tokens).me();

    assertThat(server.requests().getLast().authorization()).isEqualTo("Bearer " + live);
  }

  private RefreshingTokens resumeSession() {
    return new RefreshingTokens(api, FIRST, null, rotated::add, () -> now);
  }

  private StubResponse issueSession(@Nullable RecordedRequest request) {
    int number = ++issued;
    return StubResponse.json(
        200,
        "{\"user\":{\"user_id\":\"1\",\"username\":\"alice\"},\"access_token\":\"access"
            + number
            + "\",\"refresh_token\":\"refresh"
            + number
            + "\",\"expires_in\":900}");
  }
}
