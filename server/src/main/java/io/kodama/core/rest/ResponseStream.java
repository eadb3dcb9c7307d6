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
 * by a single request thread, which it blocks.
 */
final class ResponseStream extends OutputStream {

  private static final int CHUNK_BYTES = 64 * 1024;

  /** How long the client may take to accept one chunk. */
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(30);

  private final Context context;
  private final HttpServerResponse response;
  private final ByteArrayOutputStream chunk = new ByteArrayOutputStream(CHUNK_BYTES);

  ResponseStream(Context context, HttpServerResponse response) {
    this.context = context;
    this.response = response;
  }

  @Override
  public void write(int value) throws IOException {
    chunk.write(value);
    sendWhenFull();
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    chunk.write(bytes, offset, length);
    sendWhenFull();
  }

  private void sendWhenFull() throws IOException {
    if (chunk.size() >= CHUNK_BYTES) {
      send();
    }
  }

  private void send() throws IOException {
    Buffer bytes = Buffer.buffer(chunk.toByteArray());
    chunk.reset();
    CompletableFuture<Void> written = new CompletableFuture<>();
    context.runOnContext(
        run -> {
          try {
            response
                .write(bytes)
                .onSuccess(written::complete)
                .onFailure(written::completeExceptionally);
          } catch (IllegalStateException e) {
            written.completeExceptionally(e); // the client has disconnected
          }
        });
    try {
      written.get(WRITE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while sending a response");
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("the client stopped reading the response", e);
    }
  }

  /** Sends the buffered bytes. The caller is responsible for ending the response. */
  @Override
  public void close() throws IOException {
    if (chunk.size() > 0) {
      send();
    }
  }
}
