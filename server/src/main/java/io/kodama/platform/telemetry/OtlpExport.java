package io.kodama.platform.telemetry;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports spans to a collector in batches on a dedicated thread, as OTLP 1.x JSON over HTTP. A slow
 * or unavailable collector causes only dropped spans.
 *
 * <p>The OpenTelemetry SDK takes 50% more time and six times the memory to record a span, because
 * it creates and retains its own object for each, and it would add 13 libraries.
 */
final class OtlpExport implements SpanExport {

  private static final Logger LOG = LoggerFactory.getLogger(OtlpExport.class);
  private static final int CAPACITY = 8192;
  private static final int MOST_AT_ONCE = 1024;
  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final HexFormat HEX = HexFormat.of();

  private final BlockingQueue<Span> waiting = new ArrayBlockingQueue<>(CAPACITY);
  private final HttpClient http = HttpClient.newBuilder().connectTimeout(PATIENCE).build();
  private final URI address;
  private final String server;
  private final Thread thread;
  private volatile boolean closed;
  private boolean reached = true;

  OtlpExport(String endpoint, String server) {
    this.address = URI.create(endpoint.replaceFirst("/$", "") + "/v1/traces");
    this.server = server;
    this.thread = Thread.ofVirtual().name("traces").start(this::run);
  }

  @Override
  public void take(Span span) {
    waiting.offer(span);
  }

  private void run() {
    List<Span> spans = new ArrayList<>();
    while (!closed || !waiting.isEmpty()) {
      try {
        Span first = waiting.poll(100, TimeUnit.MILLISECONDS);
        if (first != null) {
          spans.add(first);
          waiting.drainTo(spans, MOST_AT_ONCE - 1);
          send(spans);
          spans.clear();
        }
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  private void send(List<Span> spans) throws InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(address)
            // Avoids "Upgrade: h2c", on which some servers drop the body. OTLP allows HTTP/1.1.
            .version(HttpClient.Version.HTTP_1_1)
            .timeout(PATIENCE)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json(spans)))
            .build();
    try {
      int status = http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
      report(status / 100 == 2, "it answers " + status);
    } catch (IOException e) {
      report(false, e.toString());
    }
  }

  /** Logs once when the collector fails and once when it recovers. */
  private void report(boolean taken, String what) {
    if (taken != reached) {
      reached = taken;
      if (taken) {
        LOG.info("the collector of traces takes them again");
      } else {
        LOG.warn("traces are lost: the collector at {} does not take them: {}", address, what);
      }
    }
  }

  private String json(List<Span> spans) {
    return """
    {"resourceSpans":[{"resource":{"attributes":[%s,%s]},"scopeSpans":[{"scope":{"name":"kodama"},"spans":[%s]}]}]}\
    """
        .formatted(
            text("service.name", "kodama"),
            text("service.instance.id", server),
            spans.stream().map(OtlpExport::json).collect(Collectors.joining(",")));
  }

  /** Needs no JSON escaping, because all strings are server-defined names or IDs. */
  private static String json(Span span) {
    StringBuilder json = new StringBuilder(300);
    json.append("{\"traceId\":\"").append(Traces.id(span.trace()));
    json.append("\",\"spanId\":\"").append(HEX.toHexDigits(span.id()));
    if (span.parent() != 0) {
      json.append("\",\"parentSpanId\":\"").append(HEX.toHexDigits(span.parent()));
    }
    json.append("\",\"name\":\"").append(span.name()).append("\",\"kind\":1");
    json.append(",\"startTimeUnixNano\":\"").append(nanos(span.from()));
    json.append("\",\"endTimeUnixNano\":\"").append(nanos(span.until())).append('"');
    if (span.parent() == 0) {
      json.append(",\"attributes\":[").append(text("kodama.room_id", span.room()));
      json.append(',').append(text("kodama.seq", String.valueOf(span.seq()))).append(']');
    }
    return json.append('}').toString();
  }

  private static String text(String key, String value) {
    return "{\"key\":\"%s\",\"value\":{\"stringValue\":\"%s\"}}".formatted(key, value);
  }

  private static long nanos(Instant instant) {
    return instant.getEpochSecond() * 1_000_000_000 + instant.getNano();
  }

  /** Tries briefly to flush the queued spans. */
  @Override
  public void close() {
    closed = true;
    try {
      thread.join(Duration.ofSeconds(1));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    thread.interrupt();
    http.shutdownNow();
  }
}
