package io.kodama.app;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A stub OpenTelemetry collector that records the traces it receives. */
final class TraceCollector implements AutoCloseable {

  /**
   * A recorded span.
   *
   * @param server the name of the process that reported the span
   */
  record RecordedSpan(String trace, String id, String parent, String name, String server) {}

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Queue<RecordedSpan> recorded = new ConcurrentLinkedQueue<>();
  private final HttpServer http;

  TraceCollector() throws IOException {
    http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    http.createContext("/v1/traces", this::receive);
    http.start();
  }

  String endpoint() {
    return "http://127.0.0.1:" + http.getAddress().getPort();
  }

  List<RecordedSpan> spansOf(UUID message) {
    String trace = message.toString().replace("-", "");
    return recorded.stream().filter(step -> step.trace().equals(trace)).toList();
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      JsonNode resource = JSON.readTree(exchange.getRequestBody()).at("/resourceSpans/0");
      String server = resource.at("/resource/attributes/1/value/stringValue").asText();
      for (JsonNode span : resource.at("/scopeSpans/0/spans")) {
        recorded.add(
            new RecordedSpan(
                span.path("traceId").asText(),
                span.path("spanId").asText(),
                span.path("parentSpanId").asText(),
                span.path("name").asText(),
                server));
      }
      exchange.sendResponseHeaders(200, -1);
    }
  }

  @Override
  public void close() {
    http.stop(0);
  }
}
