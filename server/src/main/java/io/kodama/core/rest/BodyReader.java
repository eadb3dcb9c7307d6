package io.kodama.core.rest;

import io.kodama.core.rest.ApiException.Code;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Buffers a request body, subject to a size limit, the {@link BodyBudget} and a timeout. Used only
 * on the request's event loop. {@link RequestDispatcher} discards any bytes beyond the limit.
 */
final class BodyReader {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Promise<Buffer> result = Promise.promise();
  private final int maxBytes;
  private final BodyBudget.Reservation memory;
  private Buffer collected = Buffer.buffer();

  private BodyReader(int maxBytes, BodyBudget.Reservation memory) {
    this.memory = memory;
    this.maxBytes = maxBytes;
  }

  /**
   * Reads the body. The future completes on the event loop and fails with the {@link ApiException}
   * to send.
   */
  static Future<Buffer> read(
      HttpServerRequest request, int maxBytes, BodyBudget.Reservation memory, Context context) {
    BodyReader reader = new BodyReader(maxBytes, memory);
    if (parseContentLength(request.getHeader(HttpHeaders.CONTENT_LENGTH)) > maxBytes) {
      return Future.failedFuture(tooLarge(maxBytes));
    }
    if (request.isEnded()) {
      return Future.succeededFuture(Buffer.buffer());
    }
    long timer =
        context.owner().setTimer(TIMEOUT.toMillis(), fired -> reader.result.tryFail(incomplete()));
    reader
        .result
        .future()
        .onComplete(
            done -> {
              context.owner().cancelTimer(timer);
              // The connection can refer to the reader for longer than the memory is reserved.
              reader.collected = Buffer.buffer(0);
              if (done.failed()) {
                memory.close();
              }
            });
    request.handler(reader::append);
    request.endHandler(end -> reader.result.tryComplete(reader.collected));
    request.exceptionHandler(failure -> reader.result.tryFail(incomplete()));
    if (request.getHeader(HttpHeaders.EXPECT) != null) {
      request.response().writeContinue();
    }
    request.resume();
    return reader.result.future();
  }

  /** Returns whether the headers announce a body (RFC 9112, 6.3). */
  static boolean hasBody(HttpServerRequest request) {
    return parseContentLength(request.getHeader(HttpHeaders.CONTENT_LENGTH)) != 0
        || request.headers().contains(HttpHeaders.TRANSFER_ENCODING);
  }

  /** Returns whether the headers announce a body within the default limit. */
  static boolean isSmall(HttpServerRequest request) {
    return parseContentLength(request.getHeader(HttpHeaders.CONTENT_LENGTH))
            <= Endpoint.DEFAULT_MAX_BODY_BYTES
        && !request.headers().contains(HttpHeaders.TRANSFER_ENCODING);
  }

  private void append(Buffer chunk) {
    if (result.future().isComplete()) {
      return;
    }
    if (collected.length() + chunk.length() > maxBytes) {
      result.tryFail(tooLarge(maxBytes));
      return;
    }
    if (memory.tryGrowTo(collected.length() + chunk.length())) {
      collected.appendBuffer(chunk);
    } else {
      result.tryFail(BodyBudget.exhausted());
    }
  }

  private static ApiException incomplete() {
    return ApiException.of(Code.REQUEST_TIMEOUT, "Timed out waiting for the request body.");
  }

  private static ApiException tooLarge(int maxBytes) {
    return ApiException.of(
        Code.TOO_LARGE, "The request body must have at most " + maxBytes + " bytes.");
  }

  private static long parseContentLength(@Nullable String contentLength) {
    try {
      return contentLength == null ? 0 : Long.parseLong(contentLength.strip());
    } catch (NumberFormatException e) {
      return Long.MAX_VALUE;
    }
  }
}
