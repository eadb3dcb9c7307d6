package io.kodama.core.rest;

import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.BodyPipe.State;
import io.kodama.platform.http.RequestBodyGate;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerFileUpload;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.streams.ReadStream;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Streams a request body: either the raw file or the file part of a multipart form. A single
 * request thread reads it, and backpressure slows the sender, so a file of any size needs only a
 * few buffers. The sender must keep up an {@link UploadPace}.
 */
public final class BodyStream extends InputStream {

  /** Allowance for the multipart framing around the file. */
  private static final long FORM_OVERHEAD_BYTES = 8 * 1024;

  private final HttpServerRequest request;
  private final Context context;
  private final BodyPipe pipe = new BodyPipe();
  private final UploadPace pace = new UploadPace();

  private final CompletableFuture<@Nullable String> name = new CompletableFuture<>();

  /**
   * Has held back the body since the request arrived. Null if the connection was already closed.
   */
  private final @Nullable RequestBodyGate gate;

  // accessed only on the event loop
  private boolean isComplete;
  private boolean isReadingFromGate;
  private final FormFileName sentName = new FormFileName();

  /** The form part being read. */
  private @Nullable ReadStream<Buffer> file;

  /** Chunks from Vert.x that do not fit into the pipe yet. */
  private final Deque<ByteBuffer> pending = new ArrayDeque<>();

  /** Bytes read since more were last requested. Accessed only by the reader thread. */
  private int readSinceRefill;

  private BodyStream(HttpServerRequest request, Context context, @Nullable RequestBodyGate gate) {
    this.request = request;
    this.context = context;
    this.gate = gate;
  }

  /**
   * Starts reading a paused request. Can be called from any thread.
   *
   * @param gate the gate that has held back the body since the request arrived
   */
  static BodyStream of(HttpServerRequest request, Context context, @Nullable RequestBodyGate gate) {
    BodyStream stream = new BodyStream(request, context, gate);
    context.runOnContext(
        run -> {
          try {
            stream.open();
          } catch (RuntimeException e) {
            stream.pipe.end(
                State.CUT); // the request ended while the caller was being authenticated
            stream.releaseGate();
          }
        });
    return stream;
  }

  private boolean isForm() {
    String type = request.getHeader(HttpHeaders.CONTENT_TYPE);
    return type != null && type.regionMatches(true, 0, "multipart/form-data", 0, 19);
  }

  /**
   * Returns the file size implied by {@code Content-Length}, approximate for a form, or -1 if the
   * header is absent.
   */
  public long declaredBytes() {
    String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
    try {
      return length == null
          ? -1
          : Math.max(0, Long.parseLong(length.strip()) - (isForm() ? FORM_OVERHEAD_BYTES : 0));
    } catch (NumberFormatException e) {
      return Long.MAX_VALUE;
    }
  }

  private void open() {
    request.exceptionHandler(failure -> abort());
    if (request.getHeader(HttpHeaders.EXPECT) != null) {
      request.response().writeContinue();
    }
    if (gate == null) {
      pipe.end(State.CUT);
    } else if (isForm()) {
      gate.open(Integer.MAX_VALUE); // unlimited until the file part starts
      request.setExpectMultipart(true);
      request.uploadHandler(this::onFileUpload);
      request.handler(sentName::append);
      // In case there was no file. Queued behind the task that completes the name.
      request.endHandler(end -> context.runOnContext(run -> name.complete(null)));
      request.resume();
    } else {
      request.handler(this::onEarlyChunk);
      request.endHandler(end -> onComplete());
      request.resume();
      context.runOnContext(
          run -> readFromGate(gate)); // runs after the chunks that Vert.x has already queued
    }
  }

  /** Buffers the start of a pipelined request, which was read before the gate was installed. */
  private void onEarlyChunk(Buffer bytes) {
    if (isReadingFromGate && bytes.length() > 0) {
      pipe.end(State.CUT); // out of order
    } else {
      pending.add(ByteBuffer.wrap(bytes.getBytes()));
    }
  }

  private void readFromGate(RequestBodyGate from) {
    isReadingFromGate = true;
    from.divertTo(
        bytes -> {
          if (pending.isEmpty()) {
            pipe.write(bytes);
          }
        });
    pump();
  }

  private void onComplete() {
    isComplete = true;
    pump();
  }

  /** Reads the first file of a form and discards any others. */
  private void onFileUpload(HttpServerFileUpload upload) {
    if (file != null) {
      upload.handler(dropped -> {});
      return;
    }
    // Vert.x passes a chunk to the form decoder first, and to the request's handler afterwards.
    context.runOnContext(run -> name.complete(sentName.restore(upload.filename())));
    subscribe(upload);
  }

  private void subscribe(ReadStream<Buffer> stream) {
    file = stream;
    stream.handler(
        bytes -> {
          pending.add(ByteBuffer.wrap(bytes.getBytes()));
          pump();
        });
    stream.endHandler(
        end -> {
          releaseGate(); // more form data may follow the file
          onComplete();
        });
    stream.exceptionHandler(failure -> abort());
    stream.resume();
    pump();
  }

  /**
   * Handles a closed connection, which is harmless once the body is complete. Runs on the event
   * loop.
   */
  private void abort() {
    if (!isComplete) {
      pipe.end(State.CUT);
    }
  }

  /**
   * Moves pending chunks into the pipe and requests as many more bytes as will fit. Runs on the
   * event loop.
   */
  private void pump() {
    while (!pending.isEmpty() && pipe.free() > 0) {
      pipe.write(pending.getFirst());
      if (!pending.getFirst().hasRemaining()) {
        pending.removeFirst();
      }
    }
    if (isComplete && pending.isEmpty()) {
      pipe.end(State.ENDED);
    } else if (!isComplete && gate != null) {
      if (file == null) {
        gate.drain();
      } else {
        gate.open(pending.isEmpty() ? pipe.free() : 0);
      }
    }
  }

  /**
   * Returns the file name from the form, or null if the body is not a form. Blocks until the file
   * part starts.
   *
   * @throws ApiException if the wait times out or the form has no file
   */
  public @Nullable String fileName() {
    if (!isForm()) {
      return null;
    }
    try {
      String found = name.get(UploadPace.IDLE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      if (found == null) {
        throw ApiException.invalid("The multipart form has no file part.");
      }
      return found;
    } catch (TimeoutException | ExecutionException e) {
      throw idleTimeout();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw idleTimeout();
    }
  }

  @Override
  public int read() {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) {
    if (length == 0) {
      return 0;
    }
    State state = await();
    if (pipe.available() == 0) {
      if (state == State.CUT) {
        throw ApiException.of(
            Code.REQUEST_TIMEOUT, "The upload is incomplete. Send the file again.");
      }
      return -1;
    }
    int count = pipe.read(bytes, offset, length);
    pace.received(count);
    readSinceRefill += count;
    if (readSinceRefill >= BodyPipe.CAPACITY / 2) {
      readSinceRefill = 0;
      context.runOnContext(run -> pump());
    }
    return count;
  }

  /** Returns the number of bytes that can be read without blocking, which is 0 at the end. */
  @Override
  public int available() {
    return pipe.available();
  }

  /**
   * Aborts the stream after the bytes received so far. Call on the reader thread, and do not read
   * afterwards.
   */
  @Override
  public void close() {
    pipe.end(State.CUT);
    context.runOnContext(
        run -> {
          pipe.release();
          if (!isComplete) {
            request.pause(); // the code that sends the response handles the rest of the body
          }
          releaseGate();
        });
  }

  /** Runs on the event loop. */
  private void releaseGate() {
    if (gate != null) {
      gate.remove();
    }
  }

  private State await() {
    try {
      long start = System.nanoTime();
      State state = pipe.await(pace.timeout());
      pace.waited(System.nanoTime() - start);
      if (state == null) {
        throw idleTimeout();
      }
      return state;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw idleTimeout();
    }
  }

  private static ApiException idleTimeout() {
    return ApiException.of(
        Code.REQUEST_TIMEOUT,
        "The upload timed out: no data arrived for 30 seconds, or less than 1 KB per second.");
  }
}
