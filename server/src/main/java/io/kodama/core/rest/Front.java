package io.kodama.core.rest;

import io.kodama.core.rest.Answer.FilePart;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.store.RevokedCredentialException;
import io.kodama.model.UserId;
import io.kodama.platform.blob.Source;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.db.UnknownCursorException;
import io.kodama.platform.db.UnstorableException;
import io.kodama.platform.http.BodyGate;
import io.kodama.platform.http.ClientAddress;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches requests from the event loops to handlers on virtual threads.
 *
 * <p>An ordinary request acquires one of a fixed number of slots only after its body has been read,
 * so slow senders cannot exhaust the slots. If the body may be large, the caller is authenticated
 * first, and such uploads by users may hold only a few slots. If no slot is free, the request gets
 * 503 immediately. One user can occupy only a part of each pool.
 */
public final class Front {

  private static final Logger LOG = LoggerFactory.getLogger(Front.class);
  private static final Duration RETRY = Duration.ofSeconds(1);

  private static final int UPLOADS = 8;

  /** Maximum number of concurrent streamed uploads. Each uses one thread and a few buffers. */
  private static final int ARRIVING = 200;

  private final Authentication authentication;
  private final ClientAddress addresses;
  private final Executor virtualThreads;
  private final Duration linger;
  private final Semaphore slots;

  /** Limits the large bodies that users send concurrently. Each also holds a slot. */
  private final Semaphore uploads = new Semaphore(UPLOADS);

  private final Semaphore arriving = new Semaphore(ARRIVING);
  private final UserLimit requestsPerUser;
  private final UserLimit uploadsPerUser = new UserLimit(UPLOADS / 2, "image uploads");
  private final UserLimit filesPerUser = new UserLimit(ARRIVING / 2, "file uploads");
  private final LongResponses longResponses = new LongResponses();

  Front(
      Authentication authentication,
      ClientAddress addresses,
      Executor virtualThreads,
      int maxRequests,
      Duration linger) {
    this.authentication = authentication;
    this.addresses = addresses;
    this.virtualThreads = virtualThreads;
    this.linger = linger;
    this.slots = new Semaphore(maxRequests);
    this.requestsPerUser = new UserLimit(maxRequests - maxRequests / 4, "requests");
  }

  /** Runs on the event loop. */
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
            endpoint.isStreamed() ? BodyGate.of(request) : null,
            linger);
    if (endpoint.takesMuch()) {
      request.pause();
      start(exchange, null);
    } else {
      BodyReader.read(request, endpoint.maxBody(), context)
          .onSuccess(body -> start(exchange, body))
          .onFailure(
              failure ->
                  EncodedAnswer.of(answerTo(failure, endpoint), request).write(request, linger));
    }
  }

  private void start(Exchange exchange, @Nullable Buffer body) {
    Semaphore pool = exchange.endpoint().isStreamed() ? arriving : slots;
    if (!pool.tryAcquire()) {
      refuse(exchange);
      return;
    }
    try {
      virtualThreads.execute(() -> respond(exchange, body, pool));
    } catch (RejectedExecutionException e) {
      pool.release();
      refuse(exchange);
    }
  }

  /**
   * Runs on a virtual thread. Releases the slot before sending, so that a slow reader does not hold
   * it.
   */
  private void respond(Exchange exchange, @Nullable Buffer body, Semaphore pool) {
    UserId user = null;
    Answer answer;
    try {
      Permission permission = exchange.endpoint().permission();
      Caller caller = authentication.admit(exchange.request()::getHeader, permission);
      if (caller instanceof Caller.Person person && !isAdministrative(exchange)) {
        user = person.userId();
      }
      answer = run(exchange, caller, user, body);
    } catch (RuntimeException | Error e) {
      answer = answerTo(e, exchange.endpoint());
    } finally {
      pool.release();
    }
    try {
      send(exchange, answer, user);
    } catch (RuntimeException | Error e) {
      send(exchange, answerTo(e, exchange.endpoint()), user);
    }
  }

  private void send(Exchange exchange, Answer answer, @Nullable UserId user) {
    switch (answer.body()) {
      case Answer.Stream stream -> longResponses.sendArchive(exchange, answer, stream, user);
      case FilePart part when isRelayed(exchange, part) ->
          longResponses.sendRemoteFile(exchange, answer, part);
      case null, default -> exchange.send(EncodedAnswer.of(answer, exchange.request()));
    }
  }

  private static boolean isAdministrative(Exchange exchange) {
    return exchange.endpoint().permission().callers() == Permission.Callers.ADMINISTRATORS;
  }

  private static boolean isRelayed(Exchange exchange, FilePart part) {
    return part.file() instanceof Source.Remote
        && part.length() > 0
        && !exchange.request().method().equals(HttpMethod.HEAD);
  }

  private static void refuse(Exchange exchange) {
    exchange.send(
        EncodedAnswer.of(
            Problem.busy("too many requests are being worked on", RETRY).answer(),
            exchange.request()));
  }

  /**
   * @param user the user whose limits apply, or null for none
   */
  private Answer run(
      Exchange exchange, Caller caller, @Nullable UserId user, @Nullable Buffer body) {
    if (exchange.endpoint().isStreamed()) {
      try (var _ = filesPerUser.acquire(user);
          BodyStream stream = exchange.stream()) {
        return handle(exchange, caller, Buffer.buffer(), stream);
      }
    }
    try (var _ = requestsPerUser.acquire(user)) {
      return handle(exchange, caller, body == null ? largeBody(exchange, user) : body, null);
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

  private Buffer largeBody(Exchange exchange, @Nullable UserId user) {
    if (isAdministrative(exchange)) {
      return exchange.readBody();
    }
    try (var _ = uploadsPerUser.acquire(user)) {
      if (!uploads.tryAcquire()) {
        throw Problem.busy("too many files are being sent", RETRY);
      }
      try {
        return exchange.readBody();
      } finally {
        uploads.release();
      }
    }
  }

  /** Logs the route's template instead of the request's path, which can contain a secret. */
  private static Answer answerTo(Throwable failure, Endpoint endpoint) {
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
      case RevokedCredentialException _ -> Authentication.unauthenticated().answer();
      case UnknownCursorException unknown ->
          Problem.invalid("cursor must be the next_cursor of an earlier page").answer();
      default -> {
        LOG.atError()
            .addKeyValue("method", endpoint.method())
            .addKeyValue("path", Api.BASE + endpoint.path())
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
}
