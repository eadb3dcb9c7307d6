package io.kodama.core.rest;

import io.kodama.core.rest.BodyPipe.State;
import io.kodama.core.rest.Problem.Code;
import io.kodama.platform.http.BodyGate;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerFileUpload;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.streams.ReadStream;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Streams a request body: either the raw file or the file part of a multipart form. A single
 * virtual thread reads it, and backpressure slows the sender, so a file of any size needs only a
 * few buffers. There is an idle timeout but no limit on the total duration.
 */
public final class BodyStream extends InputStream {

  private static final Duration SILENCE = Duration.ofSeconds(30);

  /** Allowance for the multipart framing around the file. */
  private static final long FORM_BYTES = 8 * 1024;

  private final HttpServerRequest request;
  private final Context context;
  private final BodyPipe pipe = new BodyPipe();

  private final CompletableFuture<@Nullable String> name = new CompletableFuture<>();

  /**
   * Has held back the body since the request arrived. Null if the connection was already closed.
   */
  private final @Nullable BodyGate gate;

  // accessed only on the event loop
  private boolean isWhole;
  private boolean isTaking;
  private final FormFileName sentName = new FormFileName();

  /** The form part being read. */
  private @Nullable ReadStream<Buffer> file;

  /** Chunks from Vert.x that do not fit into the pipe yet. */
  private final Deque<ByteBuffer> left = new ArrayDeque<>();

  /** Bytes read since more were last requested. Accessed only by the reader thread. */
  private int read;

  private BodyStream(HttpServerRequest request, Context context, @Nullable BodyGate gate) {
    this.request = request;
    this.context = context;
    this.gate = gate;
  }

  /**
   * Starts reading a paused request. Can be called from any thread.
   *
   * @param gate the gate that has held back the body since the request arrived
   */
  static BodyStream of(HttpServerRequest request, Context context, @Nullable BodyGate gate) {
    BodyStream stream = new BodyStream(request, context, gate);
    context.runOnContext(
        run -> {
          try {
            stream.open();
          } catch (RuntimeException e) {
            stream.pipe.end(
                State.CUT); // the request ended while the caller was being authenticated
            stream.leaveGate();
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
          : Math.max(0, Long.parseLong(length.strip()) - (isForm() ? FORM_BYTES : 0));
    } catch (NumberFormatException e) {
      return Long.MAX_VALUE;
    }
  }

  private void open() {
    request.exceptionHandler(cut -> breakOff());
    if (request.getHeader(HttpHeaders.EXPECT) != null) {
      request.response().writeContinue();
    }
    if (gate == null) {
      pipe.end(State.CUT);
    } else if (isForm()) {
      gate.open(Integer.MAX_VALUE); // unlimited until the file part starts
      request.setExpectMultipart(true);
      request.uploadHandler(this::file);
      request.handler(sentName::append);
      // In case there was no file. Queued behind the task that completes the name.
      request.endHandler(end -> context.runOnContext(run -> name.complete(null)));
      request.resume();
    } else {
      request.handler(this::arrivedBefore);
      request.endHandler(end -> arrivedWhole());
      request.resume();
      context.runOnContext(
          run -> takeFromGate(gate)); // runs after the chunks that Vert.x has already queued
    }
  }

  /** Buffers the start of a pipelined request, which was read before the gate was installed. */
  private void arrivedBefore(Buffer bytes) {
    if (isTaking && bytes.length() > 0) {
      pipe.end(State.CUT); // out of order
    } else {
      left.add(ByteBuffer.wrap(bytes.getBytes()));
    }
  }

  private void takeFromGate(BodyGate from) {
    isTaking = true;
    from.giveTo(
        bytes -> {
          if (left.isEmpty()) {
            pipe.write(bytes);
          }
        });
    moveOn();
  }

  private void arrivedWhole() {
    isWhole = true;
    moveOn();
  }

  /** Reads the first file of a form and discards any others. */
  private void file(HttpServerFileUpload upload) {
    if (file != null) {
      upload.handler(dropped -> {});
      return;
    }
    // Vert.x passes a chunk to the form decoder first, and to the request's handler afterwards.
    context.runOnContext(run -> name.complete(sentName.restore(upload.filename())));
    listen(upload);
  }

  private void listen(ReadStream<Buffer> stream) {
    file = stream;
    stream.handler(
        bytes -> {
          left.add(ByteBuffer.wrap(bytes.getBytes()));
          moveOn();
        });
    stream.endHandler(
        end -> {
          leaveGate(); // more form data may follow the file
          arrivedWhole();
        });
    stream.exceptionHandler(cut -> breakOff());
    stream.resume();
    moveOn();
  }

  /**
   * Handles a closed connection, which is harmless once the body is complete. Runs on the event
   * loop.
   */
  private void breakOff() {
    if (!isWhole) {
      pipe.end(State.CUT);
    }
  }

  /**
   * Moves pending chunks into the pipe and requests as many more bytes as will fit. Runs on the
   * event loop.
   */
  private void moveOn() {
    while (!left.isEmpty() && pipe.free() > 0) {
      pipe.write(left.getFirst());
      if (!left.getFirst().hasRemaining()) {
        left.removeFirst();
      }
    }
    if (isWhole && left.isEmpty()) {
      pipe.end(State.ENDED);
    } else if (!isWhole && gate != null) {
      if (file == null) {
        gate.moveOn();
      } else {
        gate.open(left.isEmpty() ? pipe.free() : 0);
      }
    }
  }

  /**
   * Returns the file name from the form, or null if the body is not a form. Blocks until the file
   * part starts.
   *
   * @throws Problem if the wait times out or the form has no file
   */
  public @Nullable String fileName() {
    if (!isForm()) {
      return null;
    }
    try {
      String found = name.get(SILENCE.toMillis(), TimeUnit.MILLISECONDS);
      if (found == null) {
        throw Problem.invalid("the form has no part that is a file");
      }
      return found;
    } catch (TimeoutException | ExecutionException e) {
      throw silent();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw silent();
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
        throw Problem.of(Code.REQUEST_TIMEOUT, "the file did not arrive whole");
      }
      return -1;
    }
    int count = pipe.read(bytes, offset, length);
    read += count;
    if (read >= BodyPipe.ROOM / 2) {
      read = 0;
      context.runOnContext(run -> moveOn());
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
          pipe.leave();
          if (!isWhole) {
            request.pause(); // the code that sends the response handles the rest of the body
          }
          leaveGate();
        });
  }

  /** Runs on the event loop. */
  private void leaveGate() {
    if (gate != null) {
      gate.leave();
    }
  }

  private State await() {
    try {
      State state = pipe.await(SILENCE);
      if (state == null) {
        throw silent();
      }
      return state;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw silent();
    }
  }

  private static Problem silent() {
    return Problem.of(Code.REQUEST_TIMEOUT, "nothing more of the file arrived for 30 seconds");
  }
}
