package io.kodama.platform.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.feature.notifications.push.http.StandIn;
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

  private static StandIn standIn;
  private HttpService service;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    standIn = new StandIn(folder);
  }

  @AfterAll
  static void stop() {
    standIn.close();
  }

  @BeforeEach
  void open() {
    standIn.forget();
    service = standIn.client();
  }

  @AfterEach
  void close() {
    service.close();
  }

  private HttpResponse<String> call() throws IOException, InterruptedException {
    return service.call(
        HttpRequest.newBuilder(URI.create(standIn.url() + "/x"))
            .POST(HttpRequest.BodyPublishers.ofString("{}"))
            .build());
  }

  private List<Integer> callAtOnce(int times) throws Exception {
    Callable<Integer> call = () -> call().statusCode();
    List<Integer> statuses = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Integer> answer : threads.invokeAll(Collections.nCopies(times, call))) {
        statuses.add(answer.get());
      }
    }
    return statuses;
  }

  @Test
  void shouldNotAskMoreAtOnceThanAConnectionBears() throws Exception {
    assertThat(callAtOnce(100)).hasSize(100).containsOnly(200);

    assertThat(standIn.waiting()).isEqualTo(100);
    assertThat(standIn.connected()).isEqualTo(1);
  }

  @Test
  void shouldGoOnWhenTheServiceEndsConnections() throws Exception {
    for (int round = 0; round < 5; round++) {
      assertThat(callAtOnce(20)).hasSize(20).containsOnly(200);
      standIn.goAway();
    }

    // A closing connection may still accept requests, which are then retried on the next one.
    assertThat(standIn.waiting()).isBetween(100, 200);
  }

  @Test
  void shouldAskOnceMoreWhenAConnectionEndsUnderARequest() throws Exception {
    call();
    standIn.willClose();

    assertThat(call().statusCode()).isEqualTo(200);

    assertThat(standIn.waiting()).isEqualTo(3);
    standIn.willClose();
    standIn.willClose();
    assertThatThrownBy(this::call).isInstanceOf(IOException.class);
    assertThat(standIn.waiting()).isEqualTo(5);
  }

  @Test
  void shouldNotRepeatWhatWasAnswered() throws Exception {
    call();
    standIn.willAnswer(200, "x".repeat(100_000));

    assertThatThrownBy(this::call).isInstanceOf(IOException.class);

    assertThat(standIn.waiting()).isEqualTo(2);
  }
}
