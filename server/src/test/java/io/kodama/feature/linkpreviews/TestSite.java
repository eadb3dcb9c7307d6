package io.kodama.feature.linkpreviews;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A web site on a loopback address. */
public final class TestSite implements AutoCloseable {
  final List<String> requests = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final HttpServer server;

  public TestSite(String address) {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(address), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.setExecutor(threads);
    server.start();
  }

  URI handle(String path, HttpHandler handler) {
    server.createContext(
        path,
        exchange -> {
          requests.add(path);
          try (exchange) {
            handler.handle(exchange);
          }
        });
    return URI.create(
        "http://%s:%d%s"
            .formatted(server.getAddress().getHostString(), server.getAddress().getPort(), path));
  }

  URI serve(String path, int status, Map<String, String> headers, byte[] body) {
    return handle(
        path,
        exchange -> {
          headers.forEach(exchange.getResponseHeaders()::add);
          exchange.sendResponseHeaders(status, 0);
          exchange.getResponseBody().write(body);
        });
  }

  /** Returns 1 MB of HTML whose tree has 12 elements with 500 attributes in each paragraph. */
  public static String misnestedHtml() {
    String attributes =
        IntStream.range(0, 500).mapToObj(i -> " a" + i).collect(Collectors.joining());
    String open =
        IntStream.range(0, 12)
            .mapToObj(i -> "<b id=" + i + attributes + ">")
            .collect(Collectors.joining());
    return "<p>" + open + "<p>x".repeat(250_000);
  }

  public URI page(String path, String html) {
    return serve(
        path, 200, Map.of("Content-Type", "text/html"), html.getBytes(StandardCharsets.UTF_8));
  }

  URI redirect(String path, String location) {
    return serve(path, 302, Map.of("Location", location), new byte[0]);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
