package io.kodama.platform.telemetry;

import io.kodama.platform.outbound.OutboundProxy;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporterBuilder;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.IdGenerator;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * Records the spans of messages with the OpenTelemetry SDK, which sends them to a collector as OTLP
 * over HTTP. Spans are dropped if the queue is full or their export fails. Thread-safe; only {@link
 * #close} blocks.
 */
final class MessageSpans implements AutoCloseable {

  private static final int MAX_QUEUED_SPANS = 8192;
  private static final int BATCH_SIZE = 1024;
  private static final Duration BATCH_DELAY = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** The message whose root span is being started. The SDK takes IDs only from a generator. */
  private static final ScopedValue<UUID> ROOT = ScopedValue.newInstance();

  /** The field keeps the logger, and so its handler, from being garbage collected. */
  private static final Logger SDK_LOGGER = Logger.getLogger("io.opentelemetry");

  static {
    SDK_LOGGER.setUseParentHandlers(false);
    SDK_LOGGER.addHandler(new SLF4JBridgeHandler());
  }

  private final SdkTracerProvider provider;
  private final Tracer tracer;

  MessageSpans(String endpoint, String server) {
    String url = endpoint.replaceFirst("/$", "") + "/v1/traces";
    OtlpHttpSpanExporterBuilder exporter =
        OtlpHttpSpanExporter.builder().setEndpoint(url).setTimeout(TIMEOUT).setRetryPolicy(null);
    // The SDK's client already uses the proxy, which is the JVM's default.
    OutboundProxy.installed()
        .flatMap(proxy -> proxy.authorizationFor(URI.create(url)))
        .ifPresent(value -> exporter.addHeader("Proxy-Authorization", value));
    provider =
        SdkTracerProvider.builder()
            .setResource(
                Resource.builder()
                    .put("service.name", "kodama")
                    .put("service.instance.id", server)
                    .build())
            .setIdGenerator(new MessageIds())
            .addSpanProcessor(
                BatchSpanProcessor.builder(exporter.build())
                    .setMaxQueueSize(MAX_QUEUED_SPANS)
                    .setMaxExportBatchSize(BATCH_SIZE)
                    .setScheduleDelay(BATCH_DELAY)
                    .build())
            .build();
    tracer = provider.get("kodama");
  }

  void recordRoot(UUID message, Instant from, Instant until, String room, long seq) {
    ScopedValue.where(ROOT, message)
        .run(
            () ->
                tracer
                    .spanBuilder("message")
                    .setNoParent()
                    .setAttribute("kodama.room_id", room)
                    .setAttribute("kodama.seq", Long.toString(seq))
                    .setStartTimestamp(from)
                    .startSpan()
                    .end(until));
  }

  void recordChild(UUID message, String name, Instant from, Instant until) {
    SpanContext root =
        SpanContext.create(
            traceId(message),
            rootSpanId(message),
            TraceFlags.getSampled(),
            TraceState.getDefault());
    tracer
        .spanBuilder(name)
        .setParent(Context.root().with(Span.wrap(root)))
        .setStartTimestamp(from)
        .startSpan()
        // The clock skew between two nodes may exceed the duration of a step.
        .end(until.isBefore(from) ? from : until);
  }

  private static String traceId(UUID message) {
    return HexFormat.of().toHexDigits(message.getMostSignificantBits()) + rootSpanId(message);
  }

  /** Derives the root span's ID from the message, because any child span may be exported first. */
  private static String rootSpanId(UUID message) {
    return HexFormat.of().toHexDigits(message.getLeastSignificantBits());
  }

  /** Tries to send the queued spans. */
  @Override
  public void close() {
    provider.shutdown().join(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  private static final class MessageIds implements IdGenerator {
    @Override
    public String generateTraceId() {
      return ROOT.isBound() ? traceId(ROOT.get()) : IdGenerator.random().generateTraceId();
    }

    @Override
    public String generateSpanId() {
      return ROOT.isBound() ? rootSpanId(ROOT.get()) : IdGenerator.random().generateSpanId();
    }
  }
}
