package io.kodama.platform.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.rest.RawRequest;
import io.kodama.platform.capacity.EvictingBudget;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests clients that stop sending or reading, against a budget of 1 MiB. */
class HttpConnectionsIT {
  private static final int BUDGET_BYTES = 1 << 20;
  private static final int LARGE_BYTES = 2 << 20;
  private static final String SMALL = "GET /small HTTP/1.1\r\nHost: kodama\r\n\r\n";
  private static final String LARGE = "GET /large HTTP/1.1\r\nHost: kodama\r\n\r\n";

  private final Vertx vertx = Vertx.vertx();
  private final EvictingBudget budget = new EvictingBudget(BUDGET_BYTES);
  private final AtomicInteger handled = new AtomicInteger();
  private final AtomicInteger closed = new AtomicInteger();
  private final List<RawRequest> open = new ArrayList<>();
  private final URI server = serve();

  private URI serve() {
    var options = new HttpServerOptions().setHttp2ClearTextEnabled(false).setSendBufferSize(16_384);
    HttpConnections connections = new HttpConnections(Duration.ofDays(1), budget, options);
    Buffer large = Buffer.buffer(" ".repeat(LARGE_BYTES));
    int port =
        vertx
            .createHttpServer(options)
            .connectionHandler(
                connection -> {
                  connection.closeHandler(_ -> closed.incrementAndGet());
                  connections.onConnect(connection);
                })
            .requestHandler(
                request -> {
                  if (connections.admit(request)) {
                    handled.incrementAndGet();
                    request
                        .response()
                        .end(request.path().equals("/large") ? large : Buffer.buffer());
                  }
                })
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
    return URI.create("http://127.0.0.1:" + port);
  }

  @AfterEach
  void stop() {
    open.forEach(RawRequest::close);
    vertx.close().await();
  }

  private RawRequest send(String text) {
    open.add(RawRequest.to(server, text));
    return open.getLast();
  }

  private void assertEvictsHalf(int count, String text) {
    Stream.generate(() -> text).limit(count).forEach(this::send);

    await().until(() -> closed.get() >= count / 2);
    assertThat(send(SMALL).readHead()).startsWith("HTTP/1.1 200");
    open.forEach(RawRequest::close);
    await().until(() -> budget.usedBytes() == 0);
  }

  @Test
  void shouldCloseConnectionsThatDoNotReadTheirResponse() {
    assertEvictsHalf(10, LARGE);
  }

  @Test
  void shouldCloseConnectionsWithIncompleteHeaders() {
    assertEvictsHalf(80, "GET / HTTP/1.1\r\na: " + "b".repeat(7_000));
  }

  @Test
  void shouldRejectTooManyHeaders() {
    String start = "GET / HTTP/1.1\r\nHost: kodama\r\n" + "a:b\r\n".repeat(127);
    RawRequest request = send(start + "\r\n");
    assertThat(request.readHead()).startsWith("HTTP/1.1 200");

    request.send(start + "a:b\r\n");

    assertThat(request.readHead()).startsWith("HTTP/1.1 431");
  }

  @Test
  void shouldCountIncompleteHeadersThatFollowARequest() {
    send(SMALL + "GET / HTTP/1.1\r\na: " + "b".repeat(7_000));

    await().until(() -> budget.usedBytes() > 20_000);
  }

  @Test
  void shouldReleaseAResponseThatWasRead() {
    RawRequest request = send(LARGE);
    await().until(() -> budget.usedBytes() == BUDGET_BYTES / 4);

    assertThat(request.readHead()).startsWith("HTTP/1.1 200");
    request.skip(LARGE_BYTES);

    await().until(() -> budget.usedBytes() < 10_000);
    request.send(SMALL);
    assertThat(request.readHead()).startsWith("HTTP/1.1 200");
  }

  @Test
  void shouldNotQueueResponsesForPipelinedRequests() {
    RawRequest request = send(LARGE.repeat(20));
    await().until(() -> budget.usedBytes() == BUDGET_BYTES / 4);

    assertThat(request.readAll()).hasSizeBetween(LARGE_BYTES, LARGE_BYTES + 1_000);
    assertThat(handled).hasValue(1);
  }
}
