package io.kodama.feature.attachments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.EncodedResponse;
import io.kodama.model.UserId;
import io.kodama.platform.blob.Blob;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class SlowDownloadIT {

  private static final int BYTES = 16 << 20;

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setPreferNativeTransport(true));

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  void shouldBoundKernelSendQueueForSlowReader(@TempDir Path folder) throws IOException {
    Blob file = new Blob.Local(Files.write(folder.resolve("file"), new byte[BYTES]), BYTES);
    ApiResponse response =
        ApiResponse.ok(new ApiResponse.FileRange(file, 0, BYTES, "text/plain", new UserId(1)));
    CompletableFuture<Context> eventLoop = new CompletableFuture<>();
    int port =
        vertx
            .createHttpServer()
            .requestHandler(
                request -> {
                  eventLoop.complete(vertx.getOrCreateContext());
                  EncodedResponse.write(request, response);
                })
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();

    try (Socket reader = new Socket(InetAddress.getLoopbackAddress(), port)) {
      String request = "GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
      reader.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));

      await().until(() -> queuedBytes(port) > 0);
      // In each turn, the event loop writes as much as the kernel accepts.
      for (int turn = 0; turn < 20; turn++) {
        CompletableFuture<Long> turned = new CompletableFuture<>();
        eventLoop.join().runOnContext(_ -> vertx.setTimer(1, turned::complete));
        turned.join();
      }
      assertThat(queuedBytes(port)).isBetween(1L, 512L << 10);
      assertThat(reader.getInputStream().readAllBytes().length).isGreaterThan(BYTES);
    }
  }

  /**
   * Returns the largest send queue of the sockets on the port. The fifth field of each line starts
   * with the queue size.
   */
  private static long queuedBytes(int port) throws IOException {
    List<String> sockets = new ArrayList<>();
    for (Path list : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
      sockets.addAll(Files.exists(list) ? Files.readAllLines(list) : List.of());
    }
    return sockets.stream()
        .map(line -> line.trim().split("\\s+", -1))
        .filter(fields -> fields[1].endsWith(":%04X".formatted(port)))
        .mapToLong(fields -> Long.parseLong(fields[4].substring(0, 8), 16))
        .max()
        .orElse(0);
  }
}
