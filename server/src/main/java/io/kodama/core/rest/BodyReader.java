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

  static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Promise<Void> result = Promise.promise();
  private final int maxBytes;
  private final BodyBudget.Body body;
  private int length;

  private BodyReader(int maxBytes, BodyBudget.Body body) {
    this.body = body;
    this.maxBytes = maxBytes;
  }

  /**
   * Fills the body. The future completes on the event loop and fails with the {@link ApiException}
   * to send.
   */
  static Future<Void> read(
      HttpServerRequest request, int maxBytes, BodyBudget.Body body, Context context) {
    BodyReader reader = new BodyReader(maxBytes, body);
    long declared = parseContentLength(request.getHeader(HttpHeaders.CONTENT_LENGTH));
    if (declared > maxBytes) {
      return Future.failedFuture(tooLarge(maxBytes));
    }
    if (request.isEnded()) {
      return Future.succeededFuture();
    }
    long timer =
        context.owner().setTimer(TIMEOUT.toMillis(), fired -> reader.result.tryFail(incomplete()));
    reader
        .result
        .future()
        .onComplete(
            done -> {
              context.owner().cancelTimer(timer);
              if (done.failed()) {
                body.close();
              }
            });
    body.begin(
        (int) declared,
        () -> context.runOnContext(_ -> reader.result.tryFail(BodyBudget.exhausted())));
    request.handler(reader::append);
    request.endHandler(end -> reader.result.tryComplete());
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

  /** Returns the greatest length that the body can have, or 0 if it will be rejected unread. */
  static long maxLength(HttpServerRequest request, int maxBytes) {
    long declared = parseContentLength(request.getHeader(HttpHeaders.CONTENT_LENGTH));
    if (declared > maxBytes) {
      return 0;
    }
    return request.headers().contains(HttpHeaders.TRANSFER_ENCODING) ? maxBytes : declared;
  }

  private void append(Buffer chunk) {
    if (result.future().isComplete()) {
      return;
    }
    length += chunk.length();
    if (length > maxBytes) {
      result.tryFail(tooLarge(maxBytes));
    } else {
      body.append(chunk);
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
