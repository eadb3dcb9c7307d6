package io.kodama.core.rest;

import io.kodama.core.rest.Answer.Bytes;
import io.kodama.core.rest.Answer.FilePart;
import io.kodama.platform.blob.Source;
import io.kodama.platform.http.Compression;
import io.kodama.platform.http.SendBacklog;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A serialized response. It is encoded off the event loop, because it can be megabytes long, and
 * written on the event loop.
 *
 * @param body null if there is no body or the body is a file
 */
public record EncodedAnswer(Answer answer, @Nullable Buffer body, boolean gzipped) {

  private static final Logger LOG = LoggerFactory.getLogger(EncodedAnswer.class);

  /** Minimum body size for compression, in bytes. Shorter bodies fit into one packet. */
  private static final int WORTH_COMPRESSING = 1400;

  /** How long the rest of an unread request body is drained after the response. */
  static final Duration LINGER = Duration.ofSeconds(5);

  /**
   * Encodes a response, compressing larger JSON bodies if the client accepts gzip. A room list
   * shrinks to a fifth, which saves about half a second on a phone. BREACH does not apply: tokens
   * are sent in headers, so a third-party page cannot make authenticated requests and observe the
   * response length.
   */
  static EncodedAnswer of(Answer answer, HttpServerRequest request) {
    if (answer.body() == null) {
      return new EncodedAnswer(answer, null, false);
    }
    if (answer.body() instanceof FilePart) {
      return new EncodedAnswer(answer, null, false);
    }
    if (answer.body() instanceof Bytes file) {
      return new EncodedAnswer(answer, file.bytes(), false);
    }
    byte[] json = Json.write(answer.body());
    boolean gzipped =
        json.length >= WORTH_COMPRESSING
            && Compression.GZIP.isTaken(request.getHeader("Accept-Encoding"));
    return new EncodedAnswer(
        answer, Buffer.buffer(gzipped ? Compression.gzip(json) : json), gzipped);
  }

  /** Encodes and writes a short response. Call on the event loop. */
  public static void write(HttpServerRequest request, Answer answer) {
    of(answer, request).write(request, LINGER);
  }

  /**
   * Writes the response. Call on the event loop.
   *
   * @param linger see {@link #LINGER}
   */
  void write(HttpServerRequest request, Duration linger) {
    HttpServerResponse response = request.response();
    if (response.ended() || response.closed()) {
      return;
    }
    response.setStatusCode(answer.status());
    response.putHeader("Cache-Control", "no-store");
    answer.headers().forEach(response::putHeader);
    if (answer.body() instanceof FilePart part) {
      send(request, part);
    } else if (body == null) {
      response.end();
    } else {
      response.putHeader(
          "Content-Type",
          switch (answer.body()) {
            case Bytes file -> file.contentType();
            case Problem.Document _ -> "application/problem+json";
            case null, default -> "application/json";
          });
      if (gzipped) {
        response.putHeader("Content-Encoding", Compression.GZIP.coding());
      }
      response.end(body);
    }
    throwAwayTheRest(request, linger);
  }

  /**
   * Sends a local file with a zero-copy transfer. A failure closes the connection, so the client
   * detects the truncation. Remote files go through {@link Forwarder}.
   */
  private static void send(HttpServerRequest request, FilePart part) {
    HttpServerResponse response = request.response();
    response.putHeader("Content-Type", part.contentType());
    response.putHeader("Content-Length", Long.toString(part.length()));
    if (request.method().equals(HttpMethod.HEAD) || part.length() == 0) {
      response.end();
    } else if (part.file() instanceof Source.Local file) {
      SendBacklog.limit(request);
      response
          .sendFile(file.path().toString(), part.from(), part.length())
          .onFailure(
              cut -> {
                LOG.debug("a download ended early: {}", cut.toString());
                request.connection().close();
              });
    }
  }

  /**
   * Reads and discards the rest of the request body so that the client can proceed to the response.
   * Closes the connection if that takes longer than {@code linger}.
   */
  private static void throwAwayTheRest(HttpServerRequest request, Duration linger) {
    if (request.isEnded()) {
      return;
    }
    Vertx vertx = Vertx.currentContext().owner();
    long timer = vertx.setTimer(linger.toMillis(), fired -> request.connection().close());
    request.handler(dropped -> {});
    request.endHandler(end -> vertx.cancelTimer(timer));
    request.exceptionHandler(cut -> vertx.cancelTimer(timer));
    request.resume();
  }
}
