package io.kodama.core.rest;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests request bodies: 100 Continue, rejection, endless bodies and aborted bodies. */
class RequestBodyIT {

  private final ApiFixture api = ApiFixture.shared();

  private RawRequest request(String call, String headers) {
    return request(api.client, call, headers);
  }

  private static RawRequest request(ValidatingApiClient server, String call, String headers) {
    return RawRequest.to(server.base(), call + " HTTP/1.1\r\nHost: kodama\r\n" + headers + "\r\n");
  }

  @Test
  void shouldSendContinueWhenExpected() {
    String body = "{\"display_name\":\"Invited\"}";
    try (RawRequest request =
        request(
            "PATCH /api/v1/users/me",
            "Authorization: Bearer "
                + api.createUser().token()
                + "\r\nExpect: 100-continue\r\nConnection: close\r\nContent-Length: "
                + body.length()
                + "\r\n")) {
      assertThat(request.readHead()).isEqualTo("HTTP/1.1 100 Continue\r\n\r\n");
      request.send(body);
      assertThat(request.readAll()).startsWith("HTTP/1.1 200").contains("Invited");
    }
  }

  @Test
  void shouldCompressLargeResponsesWhenAccepted() {
    ApiUser ann = api.createUser();
    for (int i = 0; i < 10; i++) {
      api.createChannel("a room with a name " + i, ann);
    }
    String headers =
        "Authorization: Bearer " + ann.token() + "\r\nConnection: close\r\nAccept-Encoding: ";

    try (RawRequest gzip = request("GET /api/v1/rooms", headers + "gzip, br\r\n");
        RawRequest brief = request("GET /api/v1/users/me", headers + "gzip\r\n");
        RawRequest plain = request("GET /api/v1/rooms", headers + "identity\r\n")) {
      assertThat(gzip.readAll()).containsIgnoringCase("content-encoding: gzip");
      assertThat(brief.readAll()).contains(ann.username());
      assertThat(plain.readAll()).contains("a room with a name 9");
    }
  }

  @Test
  void shouldNotSendContinueForRejectedRequest() {
    try (RawRequest tooLarge =
            request(
                "PATCH /api/v1/users/me", "Expect: 100-continue\r\nContent-Length: 1000000\r\n");
        RawRequest unauthenticated =
            request(
                "POST /api/v1/admin/users", "Expect: 100-continue\r\nContent-Length: 1000\r\n")) {
      assertThat(tooLarge.readHead()).startsWith("HTTP/1.1 413");
      assertThat(unauthenticated.readHead()).startsWith("HTTP/1.1 401");
    }
  }

  @Test
  void shouldRejectUnauthenticatedRequestBeforeReadingLargeBody() {
    TestResponse reply =
        api.client.exchange("POST", "/api/v1/admin/users", " ".repeat(10_000_000), Map.of());

    assertThat(reply.status()).isEqualTo(401);
  }

  @Test
  void shouldHandleNextRequestAfterDiscardedBody() {
    String unauthenticated =
        "POST /api/v1/admin/users HTTP/1.1\r\nHost: kodama\r\nContent-Length: 200000\r\n\r\n";
    String next = "GET /api/v1/nothing HTTP/1.1\r\nHost: kodama\r\nConnection: close\r\n\r\n";

    try (RawRequest request =
        RawRequest.to(api.client.base(), unauthenticated + " ".repeat(200_000) + next)) {
      String responses = request.readAll();
      assertThat(responses).startsWith("HTTP/1.1 401").contains("HTTP/1.1 404");
    }
  }

  @Test
  void shouldCloseConnectionWhenClientKeepsSendingAfterResponse() {
    ValidatingApiClient server = api.serveWith(options -> options.linger = Duration.ofMillis(10));
    try (RawRequest endless =
            request(server, "POST /api/v1/admin/users", "Transfer-Encoding: chunked\r\n");
        RawRequest large =
            request(server, "PATCH /api/v1/users/me", "Content-Length: 10000000\r\n")) {
      // Each call returns only when the server has closed the connection.
      assertThat(endless.readAll()).startsWith("HTTP/1.1 401");
      assertThat(large.readAll()).startsWith("HTTP/1.1 413");
    }
    assertThat(EncodedResponse.LINGER).isLessThan(Duration.ofSeconds(15));
  }

  @Test
  void shouldRejectChunkedBodyThatExceedsLimit() {
    try (RawRequest request =
        request("POST /api/v1/auth/login", "Transfer-Encoding: chunked\r\nConnection: close\r\n")) {
      String chunk = "4000\r\n" + " ".repeat(0x4000) + "\r\n";
      request.send(chunk.repeat(Endpoint.DEFAULT_MAX_BODY_BYTES / 0x4000 + 1));

      assertThat(request.readHead()).startsWith("HTTP/1.1 413");
    }
  }

  @Test
  void shouldNotLogErrorWhenClientAbortsBody() throws IOException {
    Logger logger = (Logger) LoggerFactory.getLogger(RequestDispatcher.class);
    ListAppender<ILoggingEvent> logged = new ListAppender<>();
    logged.start();
    logger.addAppender(logged);
    try {
      // Closing the executor waits for the request handlers.
      try (ExecutorService handlers = Executors.newVirtualThreadPerTaskExecutor()) {
        ValidatingApiClient server = api.serveWith(options -> options.handlerThreads = handlers);
        String headers = "Expect: 100-continue\r\nContent-Length: 1000\r\n";
        String admin = "Authorization: Bearer " + api.admin().token() + "\r\n";
        abortBody(request(server, "POST /api/v1/auth/login", headers));
        abortBody(request(server, "POST /api/v1/admin/users", headers + admin));

        // The server's one event loop handles this request after the two closed connections.
        assertThat(api.createUser().withClient(server).get("/users/me").status()).isEqualTo(200);
      }
      assertThat(logged.list).noneMatch(event -> event.getLevel().isGreaterOrEqual(Level.ERROR));
    } finally {
      logger.detachAppender(logged);
    }
  }

  private static void abortBody(RawRequest request) throws IOException {
    try (request) {
      assertThat(request.readHead()).startsWith("HTTP/1.1 100");
      request.send("{\"username\":");
      request.abort();
    }
  }
}
