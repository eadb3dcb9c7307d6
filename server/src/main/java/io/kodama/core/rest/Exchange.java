package io.kodama.core.rest;

import io.kodama.core.rest.Problem.Code;
import io.kodama.platform.http.BodyGate;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * A request under way.
 *
 * @param gate that holds back a body which its handler reads itself
 * @param linger see {@link EncodedAnswer#LINGER}
 */
record Exchange(
    Context context,
    HttpServerRequest request,
    Map<String, String> path,
    Map<String, String> query,
    String address,
    String server,
    Endpoint endpoint,
    @Nullable BodyGate gate,
    Duration linger) {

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
          answer.write(request, linger);
        });
  }
}
