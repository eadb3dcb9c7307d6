package io.kodama.core.rest;

import io.kodama.core.rest.ApiResponse.Bytes;
import io.kodama.core.rest.ApiResponse.FileRange;
import io.kodama.platform.blob.Blob;
import io.kodama.platform.http.BodyBuffer;
import io.kodama.platform.http.Compression;
import io.kodama.platform.http.SendBufferLimit;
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
public record EncodedResponse(ApiResponse answer, @Nullable Buffer body, boolean gzipped) {

  private static final Logger LOG = LoggerFactory.getLogger(EncodedResponse.class);

  /** How long the rest of an unread request body is drained after the response. */
  static final Duration LINGER = Duration.ofSeconds(5);

  static EncodedResponse of(ApiResponse apiResponse, Caller caller, HttpServerRequest request) {
    if (apiResponse.body() == null) {
      return new EncodedResponse(apiResponse, null, false);
    }
    if (apiResponse.body() instanceof FileRange) {
      return new EncodedResponse(apiResponse, null, false);
    }
    if (apiResponse.body() instanceof Bytes file) {
      return new EncodedResponse(apiResponse, file.bytes(), false);
    }
    EncodedJson json =
        apiResponse.body() instanceof EncodedJson encoded
            ? encoded
            : ApiJson.encodeResponse(
                apiResponse.body(),
                caller,
                Compression.GZIP.isAccepted(request.getHeader("Accept-Encoding")));
    return new EncodedResponse(apiResponse, BodyBuffer.wrap(json.bytes()), json.gzipped());
  }

  /** Encodes and writes a short response. Call on the event loop. */
  public static void write(HttpServerRequest request, ApiResponse apiResponse) {
    of(apiResponse, Caller.ANONYMOUS, request).write(request, LINGER);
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
    if (answer.body() instanceof FileRange part) {
      sendFile(request, part);
    } else if (body == null) {
      response.end();
    } else {
      response.putHeader(
          "Content-Type",
          switch (answer.body()) {
            case Bytes file -> file.contentType();
            case ApiException.ProblemDetails _ -> "application/problem+json";
            case null, default -> "application/json";
          });
      if (gzipped) {
        response.putHeader("Content-Encoding", Compression.GZIP.coding());
      }
      response.end(body);
    }
    drainRequestBody(request, linger);
  }

  /**
   * Sends a local file with a zero-copy transfer. A failure closes the connection, so the client
   * detects the truncation. Remote files go through {@link RemoteFileForwarder}.
   */
  private static void sendFile(HttpServerRequest request, FileRange part) {
    HttpServerResponse response = request.response();
    response.putHeader("Content-Type", part.contentType());
    response.putHeader("Content-Length", Long.toString(part.length()));
    if (request.method().equals(HttpMethod.HEAD) || part.length() == 0) {
      response.end();
    } else if (part.file() instanceof Blob.Local file) {
      SendBufferLimit.apply(request);
      response
          .sendFile(file.path().toString(), part.from(), part.length())
          .onFailure(
              failure -> {
                LOG.debug("A download ended early: {}", failure.toString());
                request.connection().close();
              });
    }
  }

  /**
   * Reads and discards the rest of the request body so that the client can proceed to the response.
   * Closes the connection if that takes longer than {@code linger}.
   */
  private static void drainRequestBody(HttpServerRequest request, Duration linger) {
    if (request.isEnded()) {
      return;
    }
    Vertx vertx = Vertx.currentContext().owner();
    long timer = vertx.setTimer(linger.toMillis(), fired -> request.connection().close());
    request.handler(dropped -> {});
    request.endHandler(end -> vertx.cancelTimer(timer));
    request.exceptionHandler(failure -> vertx.cancelTimer(timer));
    request.resume();
  }
}
