package io.kodama.platform.telemetry;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/** A collector that parses traces with OpenTelemetry's message definitions, and records them. */
public final class TraceCollector implements AutoCloseable {

  /**
   * A recorded span.
   *
   * @param server the name of the process that reported the span
   */
  public record RecordedSpan(
      String trace,
      String id,
      String parent,
      String name,
      String server,
      String service,
      Map<String, String> attributes,
      long startNanos,
      long endNanos) {}

  private final Queue<RecordedSpan> recorded = new ConcurrentLinkedQueue<>();
  private final HttpServer http;
  private volatile CompletableFuture<?> resumed = CompletableFuture.completedFuture(null);

  public TraceCollector() throws IOException {
    http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    http.createContext("/v1/traces", this::receive);
    http.start();
  }

  public String endpoint() {
    return "http://127.0.0.1:" + http.getAddress().getPort();
  }

  public List<RecordedSpan> spansOf(UUID message) {
    String trace = message.toString().replace("-", "");
    return recorded.stream().filter(span -> span.trace().equals(trace)).toList();
  }

  List<RecordedSpan> spans() {
    return List.copyOf(recorded);
  }

  /** Delays all responses until the future completes. */
  void pauseUntil(CompletableFuture<?> future) {
    resumed = future;
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      var request = ExportTraceServiceRequest.parseFrom(exchange.getRequestBody());
      resumed.join();
      for (ResourceSpans process : request.getResourceSpansList()) {
        Map<String, String> resource = toMap(process.getResource().getAttributesList());
        for (ScopeSpans scope : process.getScopeSpansList()) {
          for (Span span : scope.getSpansList()) {
            recorded.add(
                new RecordedSpan(
                    hex(span.getTraceId()),
                    hex(span.getSpanId()),
                    hex(span.getParentSpanId()),
                    span.getName(),
                    resource.get("service.instance.id"),
                    resource.get("service.name"),
                    toMap(span.getAttributesList()),
                    span.getStartTimeUnixNano(),
                    span.getEndTimeUnixNano()));
          }
        }
      }
      exchange.sendResponseHeaders(200, -1);
    }
  }

  private static Map<String, String> toMap(List<KeyValue> attributes) {
    return attributes.stream()
        .collect(Collectors.toMap(KeyValue::getKey, pair -> pair.getValue().getStringValue()));
  }

  private static String hex(ByteString id) {
    return HexFormat.of().formatHex(id.toByteArray());
  }

  @Override
  public void close() {
    http.stop(0);
  }
}
