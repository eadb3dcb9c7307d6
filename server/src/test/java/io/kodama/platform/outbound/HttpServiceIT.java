package io.kodama.platform.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.feature.notifications.push.http.FakePushServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that closed connections and low stream limits are not treated as failures of the service.
 */
class HttpServiceIT {

  private static FakePushServer pushServer;
  private BoundedHttpClient service;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    pushServer = new FakePushServer(folder);
  }

  @AfterAll
  static void stop() {
    pushServer.close();
  }

  @BeforeEach
  void open() {
    pushServer.reset();
    service = pushServer.client();
  }

  @AfterEach
  void close() {
    service.close();
  }

  private HttpResponse<String> call() throws IOException, InterruptedException {
    return service.call(
        HttpRequest.newBuilder(URI.create(pushServer.url() + "/x"))
            .POST(HttpRequest.BodyPublishers.ofString("{}"))
            .build());
  }

  private List<Integer> callConcurrently(int times) throws Exception {
    Callable<Integer> call = () -> call().statusCode();
    List<Integer> statuses = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Integer> response : threads.invokeAll(Collections.nCopies(times, call))) {
        statuses.add(response.get());
      }
    }
    return statuses;
  }

  @Test
  void shouldNotExceedStreamLimitOfConnection() throws Exception {
    assertThat(callConcurrently(100)).hasSize(100).containsOnly(200);

    assertThat(pushServer.requestCount()).isEqualTo(100);
    assertThat(pushServer.connectionCount()).isEqualTo(1);
  }

  @Test
  void shouldContinueAfterGoAway() throws Exception {
    for (int round = 0; round < 5; round++) {
      assertThat(callConcurrently(20)).hasSize(20).containsOnly(200);
      pushServer.goAway();
    }

    assertThat(pushServer.requestCount()).isEqualTo(100);
    assertThat(pushServer.connectionCount()).isEqualTo(5);
  }

  @Test
  void shouldRetryOnceWhenConnectionClosesDuringRequest() throws Exception {
    call();
    pushServer.willClose();

    assertThat(call().statusCode()).isEqualTo(200);

    assertThat(pushServer.requestCount()).isEqualTo(3);
    pushServer.willClose();
    pushServer.willClose();
    assertThatThrownBy(this::call).isInstanceOf(IOException.class);
    assertThat(pushServer.requestCount()).isEqualTo(5);
  }

  @Test
  void shouldNotRetryAfterResponseStarted() throws Exception {
    call();
    pushServer.willRespond(200, "x".repeat(100_000));

    assertThatThrownBy(this::call).isInstanceOf(IOException.class);

    assertThat(pushServer.requestCount()).isEqualTo(2);
  }
}
