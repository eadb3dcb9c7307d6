package io.kodama.platform.outbound;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A webhook receiver on loopback. It records every request and responds with 204 by default. */
public final class TestWebhookReceiver implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** A received request. The body of a form is not recorded. */
  public record Request(String path, Headers headers, JsonNode body) {}

  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final Map<String, HttpHandler> handlers = new ConcurrentHashMap<>();
  private final CountDownLatch released = new CountDownLatch(1);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final HttpServer server;

  public TestWebhookReceiver() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 256);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::receive);
    server.setExecutor(threads);
    server.start();
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      byte[] body = exchange.getRequestBody().readAllBytes();
      boolean isForm =
          "application/x-www-form-urlencoded"
              .equals(exchange.getRequestHeaders().getFirst("Content-Type"));
      requests.add(
          new Request(
              path,
              exchange.getRequestHeaders(),
              isForm ? JSON.missingNode() : JSON.readTree(body)));
      handlers.getOrDefault(path, call -> call.sendResponseHeaders(204, -1)).handle(exchange);
    }
  }

  public String url(String path) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + path;
  }

  public void handle(String path, HttpHandler handler) {
    handlers.put(path, handler);
  }

  public void respondWith(String path, int status) {
    handle(path, call -> call.sendResponseHeaders(status, -1));
  }

  /** Delays the 204 response to requests for this path until {@link #release}. */
  public void hold(String path) {
    handle(
        path,
        call -> {
          awaitRelease();
          call.sendResponseHeaders(204, -1);
        });
  }

  public void awaitRelease() {
    try {
      released.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  public void release() {
    released.countDown();
  }

  public List<Request> requests(String path) {
    return requests.stream().filter(request -> request.path().equals(path)).toList();
  }

  @Override
  public void close() {
    release();
    server.stop(0);
    threads.close();
  }
}
