package io.kodama.api;

import io.kodama.api.Answer.FilePart;
import io.kodama.api.Problem.Code;
import io.kodama.files.Source;
import io.kodama.http.BodyGate;
import io.kodama.http.ClientAddress;
import io.kodama.store.StoreUnavailableException;
import io.kodama.store.UnknownCursorException;
import io.kodama.store.UnstorableException;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Between the event loops and the handlers. A request of an ordinary call has its body read first,
 * which costs no more than its bytes, and takes one of a fixed number of slots only then, so that
 * slow senders cannot take all of them. Where a body may be large the caller is authenticated
 * first; of the slots, users who send such ones have a few. Without a free slot the answer is 503
 * at once.
 */
final class Front {

  private static final Logger LOG = LoggerFactory.getLogger(Front.class);
  private static final Duration RETRY = Duration.ofSeconds(1);

  private static final int UPLOADS = 8;
  private static final int STREAMS = 4;
  private static final Duration LONG = Duration.ofSeconds(30);

  /** Files of any size that arrive at the same time; each has a thread and a few buffers. */
  private static final int ARRIVING = 200;

  private final Authentication authentication;
  private final ClientAddress addresses;
  private final Executor virtualThreads;
  private final Semaphore slots;

  /** Large bodies of users under way; each has a slot besides. */
  private final Semaphore uploads = new Semaphore(UPLOADS);

  /** Long answers under way; each has a slot besides. */
  private final Semaphore streams = new Semaphore(STREAMS);

  private final Semaphore arriving = new Semaphore(ARRIVING);
  private final Forwarder forwarder = new Forwarder();

  Front(
      Authentication authentication,
      ClientAddress addresses,
      Executor virtualThreads,
      int maxRequests) {
    this.authentication = authentication;
    this.addresses = addresses;
    this.virtualThreads = virtualThreads;
    this.slots = new Semaphore(maxRequests);
  }

  /** Event loop. */
  void serve(RoutingContext routing, Endpoint endpoint) {
    Context context = routing.vertx().getOrCreateContext();
    HttpServerRequest request = routing.request();
    Map<String, String> path = Map.copyOf(routing.pathParams());
    Map<String, String> query;
    try {
      query = query(routing);
    } catch (IllegalArgumentException e) {
      EncodedAnswer.write(request, Problem.invalid("the query string is malformed").answer());
      return;
    }
    Exchange exchange =
        new Exchange(
            context,
            request,
            path,
            query,
            addresses.of(request),
            addresses.serverOf(request),
            endpoint,
            endpoint.isStreamed() ? BodyGate.of(request) : null);
    if (endpoint.takesMuch()) {
      request.pause();
      start(exchange, null);
    } else {
      BodyReader.read(request, endpoint.maxBody(), context)
          .onSuccess(body -> start(exchange, body))
          .onFailure(failure -> EncodedAnswer.write(request, answerTo(failure, request)));
    }
  }

  private void start(Exchange exchange, @Nullable Buffer body) {
    Semaphore places = exchange.endpoint().isStreamed() ? arriving : slots;
    if (!places.tryAcquire()) {
      refuse(exchange);
      return;
    }
    try {
      virtualThreads.execute(
          () -> {
            Answer answer;
            try {
              answer = run(exchange, body);
              if (!isForwarded(exchange, answer)) {
                send(exchange, answer);
              }
            } finally {
              places.release();
            }
            if (isForwarded(exchange, answer) && answer.body() instanceof FilePart part) {
              forward(exchange, answer, part);
            }
          });
    } catch (RejectedExecutionException e) {
      places.release();
      refuse(exchange);
    }
  }

  private void send(Exchange exchange, Answer answer) {
    if (answer.body() instanceof Answer.Stream stream) {
      send(exchange, answer, stream);
    } else {
      exchange.send(EncodedAnswer.of(answer, exchange.request()));
    }
  }

  /** Whether bytes have to come from elsewhere first, for which no other request waits. */
  private static boolean isForwarded(Exchange exchange, Answer answer) {
    return answer.body() instanceof FilePart(Source.Remote _, _, long length, _)
        && length > 0
        && !exchange.request().method().equals(HttpMethod.HEAD);
  }

  private void forward(Exchange exchange, Answer answer, FilePart part) {
    try {
      forwarder.forward(part, () -> exchange.begin(answer, part.contentType(), part.length()));
      exchange.context().runOnContext(run -> exchange.request().response().end());
    } catch (Problem problem) {
      exchange.send(EncodedAnswer.of(problem.answer(), exchange.request()));
    } catch (IOException | RuntimeException e) {
      LOG.atInfo().setCause(e).log("a file was not sent to its end");
      exchange.context().runOnContext(run -> exchange.request().connection().close());
    }
  }

  /**
   * Sends what is written as it is written; of these answers there are a few at a time. Where it
   * cannot be finished the connection ends, so that nobody takes the beginning for the whole.
   */
  private void send(Exchange exchange, Answer answer, Answer.Stream stream) {
    if (!streams.tryAcquire()) {
      exchange.send(
          EncodedAnswer.of(
              Problem.busy("too many archives are being sent", LONG).answer(), exchange.request()));
      return;
    }
    try {
      write(exchange, answer, stream);
      exchange.context().runOnContext(run -> exchange.request().response().end());
    } catch (IOException | RuntimeException e) {
      LOG.atInfo().setCause(e).log("an archive was not sent to its end");
      exchange.context().runOnContext(run -> exchange.request().connection().close());
    } finally {
      streams.release();
    }
  }

  private static void write(Exchange exchange, Answer answer, Answer.Stream stream)
      throws IOException {
    try (ResponseStream out = exchange.begin(answer, stream.contentType(), -1)) {
      if (!exchange.request().method().equals(HttpMethod.HEAD)) {
        stream.writing().to(out);
      }
    }
  }

  private static void refuse(Exchange exchange) {
    exchange.send(
        EncodedAnswer.of(
            Problem.busy("too many requests are being worked on", RETRY).answer(),
            exchange.request()));
  }

  /** Virtual thread. */
  private Answer run(Exchange exchange, @Nullable Buffer body) {
    try {
      Endpoint endpoint = exchange.endpoint();
      Caller caller = authentication.admit(exchange.request()::getHeader, endpoint.permission());
      if (!endpoint.isStreamed()) {
        return handle(exchange, caller, body == null ? largeBody(exchange) : body, null);
      }
      try (BodyStream stream = exchange.stream()) {
        return handle(exchange, caller, Buffer.buffer(), stream);
      }
    } catch (RuntimeException | Error e) {
      return answerTo(e, exchange.request());
    }
  }

  private static Answer handle(
      Exchange exchange, Caller caller, Buffer body, @Nullable BodyStream stream) {
    return exchange
        .endpoint()
        .handler()
        .handle(
            new Call(
                caller,
                exchange.address(),
                exchange.client(),
                exchange.server(),
                exchange.path(),
                exchange.query(),
                body,
                exchange.request()::getHeader,
                stream));
  }

  private Buffer largeBody(Exchange exchange) {
    if (exchange.endpoint().permission().callers() == Permission.Callers.ADMINISTRATORS) {
      return exchange.readBody();
    }
    if (!uploads.tryAcquire()) {
      throw Problem.busy("too many files are being sent", RETRY);
    }
    try {
      return exchange.readBody();
    } finally {
      uploads.release();
    }
  }

  private static Answer answerTo(Throwable failure, HttpServerRequest request) {
    return switch (failure) {
      case Problem problem -> problem.answer();
      case StoreUnavailableException away -> {
        LOG.atWarn().setCause(away).log("the store is away");
        yield Problem.busy("the database does not answer", RETRY).answer();
      }
      case UnstorableException bad -> {
        LOG.atInfo().setCause(bad).log("the store refused what was sent");
        yield Problem.invalid("this cannot be stored").answer();
      }
      case UnknownCursorException unknown ->
          Problem.invalid("cursor must be the next_cursor of an earlier page").answer();
      default -> {
        LOG.atError()
            .addKeyValue("method", request.method())
            .addKeyValue("path", request.path())
            .setCause(failure)
            .log("a request failed");
        yield Problem.of(Code.INTERNAL, "the server's log says more").answer();
      }
    };
  }

  private static Map<String, String> query(RoutingContext routing) {
    Map<String, String> first = new HashMap<>();
    routing.queryParams().forEach(entry -> first.putIfAbsent(entry.getKey(), entry.getValue()));
    return Map.copyOf(first);
  }

  /**
   * A request under way.
   *
   * @param gate that holds back a body which its handler reads itself
   */
  private record Exchange(
      Context context,
      HttpServerRequest request,
      Map<String, String> path,
      Map<String, String> query,
      String address,
      String server,
      Endpoint endpoint,
      @Nullable BodyGate gate) {

    /** What the client says it is. */
    String client() {
      String agent = request.getHeader("User-Agent");
      return agent == null || !Json.isText(agent) ? "" : agent;
    }

    /** Virtual thread: waits for the event loop to have read the body. */
    Buffer readBody() {
      CompletableFuture<Buffer> body = new CompletableFuture<>();
      context.runOnContext(
          run -> {
            try {
              BodyReader.read(request, endpoint.maxBody(), context)
                  .onSuccess(body::complete)
                  .onFailure(body::completeExceptionally);
            } catch (RuntimeException e) {
              // The request ended while its caller was looked up.
              body.completeExceptionally(e);
            }
          });
      try {
        return body.join();
      } catch (CompletionException e) {
        throw e.getCause() instanceof Problem problem
            ? problem
            : Problem.of(Code.REQUEST_TIMEOUT, "the body did not arrive");
      }
    }

    /**
     * Any thread: sends what comes before the body.
     *
     * @param length of the body in bytes; -1 when nobody knows
     */
    ResponseStream begin(Answer answer, String contentType, long length) {
      HttpServerResponse response = request.response();
      context.runOnContext(
          run -> {
            response.setStatusCode(answer.status());
            if (length < 0) {
              response.setChunked(true);
            } else {
              response.putHeader("Content-Length", Long.toString(length));
            }
            response.putHeader("Cache-Control", "no-store");
            response.putHeader("Content-Type", contentType);
            answer.headers().forEach(response::putHeader);
          });
      return new ResponseStream(context, response);
    }

    /** The body, to be read by the virtual thread that asks. */
    BodyStream stream() {
      return BodyStream.of(request, context, gate);
    }

    /** Any thread. */
    void send(EncodedAnswer answer) {
      context.runOnContext(
          run -> {
            if (gate != null) {
              gate.leave(); // the rest is the answer's to decide about
            }
            answer.write(request);
          });
    }
  }
}
