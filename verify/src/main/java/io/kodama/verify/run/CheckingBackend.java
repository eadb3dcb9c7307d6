package io.kodama.verify.run;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The receiver of {@code backend.check-url}. It allows every message after a random delay, so that
 * responses overtake each other. One request in 200 fails, and another one times out.
 */
final class CheckingBackend implements AutoCloseable {
  private static final byte[] ALLOW = "{\"allow\":true}".getBytes(StandardCharsets.UTF_8);

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final AtomicLong requests = new AtomicLong();
  private final HttpServer server;

  CheckingBackend() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 256);
    server.createContext("/", this::respond);
    server.setExecutor(threads);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
  }

  long requests() {
    return requests.get();
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      long step = requests.incrementAndGet() % 200;
      long delayMillis = step == 100 ? 2_000 : ThreadLocalRandom.current().nextLong(100);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(delayMillis));
      exchange.sendResponseHeaders(step == 0 ? 500 : 200, ALLOW.length);
      exchange.getResponseBody().write(ALLOW);
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
