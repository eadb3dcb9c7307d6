package io.kodama.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests uploads to a server that drops its connections. */
class SendingIT {

  private static final int SIZE = 3_000_000;
  private static final String ADDRESS = "/rooms/5/uploads/7";

  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private final List<String> asked = new CopyOnWriteArrayList<>();

  /** The byte counts after which the next requests are cut off. */
  private final Deque<Integer> cuts = new ConcurrentLinkedDeque<>();

  /** Whether the server reads the body and then rejects it. */
  private volatile boolean refuses;

  private final byte[] bytes = new byte[SIZE];
  private HttpServer server;
  @TempDir private Path folder;
  private Path file;

  @BeforeEach
  void start() throws IOException {
    new Random(1).nextBytes(bytes);
    file = Files.write(folder.resolve("film"), bytes);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/api/v1/rooms/5/uploads", this::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    asked.add(exchange.getRequestMethod());
    if (exchange.getRequestMethod().equals("PATCH")) {
      assertThat(exchange.getRequestHeaders().getFirst("Upload-Offset"))
          .isEqualTo("" + received.size());
      InputStream body = exchange.getRequestBody();
      if (refuses) {
        body.readAllBytes();
        exchange.sendResponseHeaders(503, -1);
        exchange.close();
        return;
      }
      Integer cut = cuts.poll();
      received.writeBytes(cut == null ? body.readAllBytes() : body.readNBytes(cut));
      if (cut != null) {
        throw new IOException("cut"); // closes the connection
      }
    }
    if (exchange.getRequestMethod().equals("GET")) {
      byte[] sent =
          """
          {"file_id": "9", "name": "花見.mp4", "content_type": "video/mp4", "size": 3000000}"""
              .getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(200, sent.length);
      exchange.getResponseBody().write(sent);
      exchange.close();
      return;
    }
    exchange.getResponseHeaders().set("Location", "/api/v1" + ADDRESS);
    exchange.getResponseHeaders().set("Upload-Offset", "" + received.size());
    if (received.size() == SIZE) {
      exchange.getResponseHeaders().set("Kodama-File-Id", "9");
    }
    exchange.sendResponseHeaders(204, -1);
    exchange.close();
  }

  private Sending sending(AtomicLong sent, Duration firstPause) {
    URI base = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    HttpCalls calls =
        new HttpCalls(HttpClient.newHttpClient(), base, Duration.ofSeconds(60), () -> "token");
    return new Sending(calls, "5", "花見.mp4", file, sent::set, firstPause);
  }

  @Test
  void shouldGoOnWhereItsConnectionBroke() throws IOException {
    cuts.addAll(List.of(1_000_000, 500_000));
    AtomicLong sent = new AtomicLong();

    assertThat(sending(sent, Duration.ofMillis(1)).send().orElseThrow().fileId()).isEqualTo("9");

    assertThat(asked).containsExactly("POST", "PATCH", "HEAD", "PATCH", "HEAD", "PATCH", "GET");
    assertThat(received.toByteArray()).isEqualTo(bytes);
    assertThat(sent).hasValue(SIZE);
  }

  @Test
  void shouldBeGivenUpByInterruption() throws InterruptedException {
    cuts.add(1_000_000);
    AtomicReference<Throwable> end = new AtomicReference<>();
    CountDownLatch begun = new CountDownLatch(1);
    Thread thread =
        Thread.ofVirtual()
            .start(
                () -> {
                  begun.countDown();
                  try {
                    sending(new AtomicLong(), Duration.ofMinutes(1)).send();
                  } catch (IOException | RuntimeException e) {
                    end.set(e);
                  }
                });
    begun.await();
    thread.interrupt();
    thread.join();

    assertThat(end.get())
        .isInstanceOf(UncheckedIOException.class)
        .hasCauseInstanceOf(InterruptedIOException.class);
  }

  /** Simulates a full disk: the server reads the body but stores nothing. */
  @Test
  void shouldGiveUpWhereEverythingIsRefused() {
    refuses = true;

    assertThatThrownBy(() -> sending(new AtomicLong(), Duration.ofMillis(1)).send())
        .isInstanceOf(ProblemException.class);

    await().untilAsserted(() -> assertThat(asked).endsWith("DELETE"));
  }

  @Test
  void shouldGiveUpWhereNothingArrives() {
    server.stop(0);

    assertThatThrownBy(() -> sending(new AtomicLong(), Duration.ofMillis(1)).send())
        .isInstanceOf(UncheckedIOException.class);
  }
}
