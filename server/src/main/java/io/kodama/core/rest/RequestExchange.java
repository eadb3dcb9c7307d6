package io.kodama.core.rest;

import io.kodama.core.rest.ApiException.Code;
import io.kodama.platform.capacity.Cancellation;
import io.kodama.platform.http.RequestBodyGate;
import io.vertx.core.Context;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A request in progress.
 *
 * @param gate holds back the body of a streaming endpoint
 * @param linger see {@link EncodedResponse#LINGER}
 */
record RequestExchange(
    Context context,
    HttpServerRequest request,
    Map<String, String> path,
    Map<String, String> query,
    String address,
    String serverOrigin,
    Endpoint endpoint,
    BodyBudget.Body body,
    @Nullable RequestBodyGate gate,
    Duration linger,
    UnaryOperator<ApiResponse> format) {

  /** Returns the {@code User-Agent} header, or an empty string if it is absent or invalid. */
  String userAgent() {
    String agent = request.getHeader("User-Agent");
    return agent == null || !ApiJson.isText(agent) ? "" : agent;
  }

  /** Returns a cancellation that ends when the client leaves. It replaces any earlier one. */
  Cancellation cancelOnClose() {
    Cancellation cancellation = new Cancellation();
    context.runOnContext(
        run -> {
          HttpServerResponse response = request.response();
          if (response.closed()) {
            cancellation.cancel();
          } else if (!response.ended()) {
            response.closeHandler(closed -> cancellation.cancel());
          }
        });
    return cancellation;
  }

  /** Blocks until the event loop has read the body. Call on a request thread. */
  void readBody() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    context.runOnContext(
        run -> {
          try {
            BodyReader.read(request, endpoint.maxBody(), body, context)
                .onSuccess(done::complete)
                .onFailure(done::completeExceptionally);
          } catch (RuntimeException e) {
            // The request ended while the caller was being authenticated.
            done.completeExceptionally(e);
          }
        });
    try {
      done.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof ApiException problem
          ? problem
          : ApiException.of(Code.REQUEST_TIMEOUT, "The request body was not received.");
    }
  }

  /**
   * Starts a streamed response by setting its status and headers. Can be called from any thread.
   *
   * @param length the body length in bytes, or -1 if unknown
   */
  ResponseStream beginResponse(ApiResponse apiResponse, String contentType, long length) {
    HttpServerResponse response = request.response();
    context.runOnContext(
        run -> {
          response.setStatusCode(apiResponse.status());
          if (length < 0) {
            response.setChunked(true);
          } else {
            response.putHeader("Content-Length", Long.toString(length));
          }
          response.putHeader("Cache-Control", "no-store");
          response.putHeader("Content-Type", contentType);
          apiResponse.headers().forEach(response::putHeader);
        });
    return new ResponseStream(context, response);
  }

  /** Returns the body as a stream, to be read by the calling request thread. */
  BodyStream stream() {
    return BodyStream.of(request, context, gate);
  }

  /** Sends a response. Can be called from any thread. */
  void send(EncodedResponse apiResponse) {
    context.runOnContext(
        run -> {
          if (gate != null) {
            gate.remove(); // writing the response drains the rest of the body
          }
          apiResponse.write(request, linger);
        });
  }
}
