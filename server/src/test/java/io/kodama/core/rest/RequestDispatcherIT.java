package io.kodama.core.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.LogCapture;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.audit.Exemption;
import io.kodama.core.user.ExternalIdStore;
import io.kodama.platform.capacity.Cancellation;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.FairShare.Limits;
import io.kodama.platform.http.ClientAddress;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how one user's slow or failing requests affect the pools that all requests share. */
class RequestDispatcherIT {

  private static final int MAX_REQUESTS = 4;

  private final ApiFixture api = ApiFixture.shared();
  private final Vertx vertx = Vertx.vertx();
  private final Semaphore started = new Semaphore(0);
  private final CompletableFuture<Void> finish = new CompletableFuture<>();
  private final List<RawRequest> open = new ArrayList<>();

  private final FairShare searches =
      new FairShare("searches", new Limits(1, 1, 20, 2, Duration.ofDays(1)));

  private final URI server =
      serve(
          Endpoint.of("GET", "/search", Permission.READ, _ -> untilCancelled())
              .expensive(searches, Duration.ofDays(1)),
          Endpoint.of("GET", "/late", Permission.READ, _ -> untilCancelled())
              .expensive(searches, Duration.ZERO),
          Endpoint.of("GET", "/send", Permission.WRITE, _ -> ApiResponse.noContent()).sending(),
          Endpoint.of("POST", "/change", Permission.WRITE, _ -> blocked(ApiResponse.noContent()))
              .notAudited(Exemption.CONVERSATION),
          Endpoint.unauthenticated("GET", "/public", _ -> blocked(ApiResponse.noContent())),
          Endpoint.of("GET", "/slow", Permission.READ, _ -> blocked(ApiResponse.noContent())),
          Endpoint.of("GET", "/quick", Permission.READ, _ -> ApiResponse.noContent()),
          Endpoint.of("GET", "/export", Permission.READ, _ -> archive(_ -> blocked(""))),
          Endpoint.of("GET", "/small", Permission.READ, _ -> archive(out -> out.write(1))),
          Endpoint.of("GET", "/admin", Permission.ADMIN_READ, _ -> archive(out -> out.write(1))),
          Endpoint.of("GET", "/broken", Permission.READ, _ -> archive(_ -> overflow())),
          Endpoint.unauthenticated("GET", "/hooks/:secret", _ -> overflow()));

  private static ApiResponse archive(ApiResponse.BodyWriter writing) {
    return ApiResponse.ok(new ApiResponse.Stream("application/zip", writing));
  }

  private static ApiResponse overflow() {
    throw new StackOverflowError();
  }

  private ApiResponse untilCancelled() {
    Cancellation cancellation = Cancellation.current();
    started.release();
    await().until(() -> cancellation.isCancelled() || finish.isDone());
    cancellation.throwIfCancelled();
    return ApiResponse.noContent();
  }

  private <T> T blocked(T result) {
    started.release();
    finish.join();
    return result;
  }

  private URI serve(Endpoint... endpoints) {
    RequestDispatcher front =
        new RequestDispatcher(
            new RequestAuthenticator(
                api.tokens, api.apiKeys, api.users, new ExternalIdStore(api.database)),
            new ClientAddress(_ -> false),
            Thread::startVirtualThread,
            MAX_REQUESTS,
            ApiFixture.TIMEOUT,
            () -> false);
    Router router = Router.router(vertx);
    for (Endpoint endpoint : endpoints) {
      router
          .get(endpoint.path())
          .handler(
              routing -> front.dispatch(routing, endpoint, Map.of(), UnaryOperator.identity()));
    }
    int port =
        vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1").await().actualPort();
    return URI.create("http://127.0.0.1:" + port);
  }

  @AfterEach
  void stop() {
    finish.complete(null);
    open.forEach(RawRequest::close);
    vertx.close().await();
  }

  private RawRequest get(ApiUser user, String path) {
    String text =
        "GET %s HTTP/1.1\r\nHost: kodama\r\nAuthorization: Bearer %s\r\n\r\n"
            .formatted(path, user.token());
    open.add(RawRequest.to(server, text));
    return open.getLast();
  }

  private void occupy(ApiUser user, String path, int count) {
    for (int i = 0; i < count; i++) {
      get(user, path);
      started.acquireUninterruptibly();
    }
  }

  @Test
  void shouldLeaveRequestSlotsToOtherUsers() {
    ApiUser greedy = api.createUser();
    occupy(greedy, "/slow", MAX_REQUESTS - 1);

    assertThat(get(greedy, "/quick").readHead()).startsWith("HTTP/1.1 429");
    assertThat(get(api.createUser(), "/quick").readHead()).startsWith("HTTP/1.1 204");
  }

  @Test
  void shouldKeepCapacityForSendingAndReading() {
    List<ApiUser> greedy = api.createUsers(10);
    greedy.subList(0, MAX_REQUESTS).forEach(user -> occupy(user, "/change", 1));
    occupy(greedy.getFirst(), "/public", 1);
    occupy(greedy.getFirst(), "/search", 1);
    greedy.forEach(user -> List.of(1, 2).forEach(_ -> get(user, "/search")));
    await().until(() -> searches.waiting() == 20);
    ApiUser other = api.createUser();

    assertThat(get(greedy.getLast(), "/search").readHead())
        .startsWith("HTTP/1.1 429")
        .containsIgnoringCase("retry-after: 1");
    assertThat(get(other, "/send").readHead()).startsWith("HTTP/1.1 204");
    assertThat(get(other, "/quick").readHead()).startsWith("HTTP/1.1 204");
  }

  @Test
  void shouldKeepCapacityForSendingWhileReadsAreSlow() {
    api.createUsers(MAX_REQUESTS).forEach(user -> occupy(user, "/slow", 1));

    assertThat(get(api.createUser(), "/send").readHead()).startsWith("HTTP/1.1 204");
  }

  @Test
  void shouldEndExpensiveWorkWhenItsClientLeaves() {
    ApiUser ann = api.createUser();
    RawRequest running = get(ann, "/search");
    started.acquireUninterruptibly();
    RawRequest waiting = get(ann, "/search");
    await().until(() -> searches.waiting() == 1);

    waiting.close();
    await().until(() -> searches.waiting() == 0);
    assertThat(searches.running()).isEqualTo(1);
    running.close();
    await().until(() -> searches.running() == 0);
  }

  @Test
  void shouldEndExpensiveWorkAtItsDeadline() {
    assertThat(get(api.createUser(), "/late").readHead())
        .startsWith("HTTP/1.1 503")
        .containsIgnoringCase("retry-after: 1");
  }

  @Test
  void shouldLeaveExportSlotsToOtherUsersAndAdministrators() {
    ApiUser greedy = api.createUser();
    occupy(greedy, "/export", 2);
    assertThat(get(greedy, "/small").readHead()).startsWith("HTTP/1.1 429");

    api.createUsers(3).forEach(user -> occupy(user, "/export", 2));
    assertThat(get(api.createUser(), "/small").readHead()).startsWith("HTTP/1.1 503");
    assertThat(get(api.admin(), "/admin").readHead()).startsWith("HTTP/1.1 200");
  }

  @Test
  void shouldCloseConnectionWhenExportFailsWithError() {
    assertThat(get(api.createUser(), "/broken").readAll()).doesNotEndWith("0\r\n\r\n");
  }

  @Test
  void shouldLogRouteInsteadOfSecretInPath() {
    try (LogCapture log = new LogCapture()) {
      assertThat(get(api.createUser(), "/hooks/hunter2").readHead()).startsWith("HTTP/1.1 500");

      assertThat(log.fullText()).contains("/hooks/:secret").doesNotContain("hunter2");
    }
  }
}
