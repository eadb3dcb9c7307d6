package io.kodama.core.rest;

import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Streams a response body in chunks, sending each only after the previous write has completed. Used
 * by a single virtual thread, which it blocks.
 */
final class ResponseStream extends OutputStream {

  private static final int PART = 64 * 1024;

  /** How long the client may take to accept one chunk. */
  private static final Duration SILENCE = Duration.ofSeconds(30);

  private final Context context;
  private final HttpServerResponse response;
  private final ByteArrayOutputStream part = new ByteArrayOutputStream(PART);

  ResponseStream(Context context, HttpServerResponse response) {
    this.context = context;
    this.response = response;
  }

  @Override
  public void write(int value) throws IOException {
    part.write(value);
    sendWhenFull();
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    part.write(bytes, offset, length);
    sendWhenFull();
  }

  private void sendWhenFull() throws IOException {
    if (part.size() >= PART) {
      send();
    }
  }

  private void send() throws IOException {
    Buffer bytes = Buffer.buffer(part.toByteArray());
    part.reset();
    CompletableFuture<Void> taken = new CompletableFuture<>();
    context.runOnContext(
        run -> {
          try {
            response
                .write(bytes)
                .onSuccess(taken::complete)
                .onFailure(taken::completeExceptionally);
          } catch (IllegalStateException e) {
            taken.completeExceptionally(e); // the client has disconnected
          }
        });
    try {
      taken.get(SILENCE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while a client was sent something");
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("the client takes no more", e);
    }
  }

  /** Sends the buffered bytes. The caller is responsible for ending the response. */
  @Override
  public void close() throws IOException {
    if (part.size() > 0) {
      send();
    }
  }
}
