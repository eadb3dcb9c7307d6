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
 * The body of a request as it comes: the file itself, or the one part of a form. Read by one
 * virtual thread; while that is busy the sender is held back, so that a file costs a few buffers,
 * whatever its size. There is no limit to how long it takes, only to silence.
 */
public final class BodyStream extends InputStream {

  private static final Duration SILENCE = Duration.ofSeconds(30);

  /** A form's own lines, besides its file. */
  private static final long FORM_BYTES = 8 * 1024;

  private final HttpServerRequest request;
  private final Context context;
  private final BodyPipe pipe = new BodyPipe();

  private final CompletableFuture<@Nullable String> name = new CompletableFuture<>();

  /** Held back since the request came; null when its connection had gone by then. */
  private final @Nullable BodyGate gate;

  // of the event loop
  private boolean isWhole;
  private boolean isTaking;
  private final FormFileName sentName = new FormFileName();

  /** The part of a form that is read. */
  private @Nullable ReadStream<Buffer> file;

  /** What Vert.x handed over and did not fit in yet. */
  private final Deque<ByteBuffer> left = new ArrayDeque<>();

  /** Bytes read since more was asked for; of the one thread that reads. */
  private int read;

  private BodyStream(HttpServerRequest request, Context context, @Nullable BodyGate gate) {
    this.request = request;
    this.context = context;
    this.gate = gate;
  }

  /**
   * Begins to read a request that was paused. Any thread.
   *
   * @param gate that its body waits at since the request came
   */
  static BodyStream of(HttpServerRequest request, Context context, @Nullable BodyGate gate) {
    BodyStream stream = new BodyStream(request, context, gate);
    context.runOnContext(
        run -> {
          try {
            stream.open();
          } catch (RuntimeException e) {
            stream.pipe.end(State.CUT); // it ended while its sender was looked up
            stream.leaveGate();
          }
        });
    return stream;
  }

  private boolean isForm() {
    String type = request.getHeader(HttpHeaders.CONTENT_TYPE);
    return type != null && type.regionMatches(true, 0, "multipart/form-data", 0, 19);
  }

  /** How long the sender says the file is, or a little more; -1 when it does not say. */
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
      gate.open(Integer.MAX_VALUE); // until its file begins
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
      context.runOnContext(run -> takeFromGate(gate)); // behind what Vert.x hands over by then
    }
  }

  /** Of a request that waited for the one before it, the beginning was read before the gate was. */
  private void arrivedBefore(Buffer bytes) {
    if (isTaking && bytes.length() > 0) {
      pipe.end(State.CUT); // out of its order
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

  /** Only the first file of a form counts. */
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
          leaveGate(); // behind it there may be more
          arrivedWhole();
        });
    stream.exceptionHandler(cut -> breakOff());
    stream.resume();
    moveOn();
  }

  /** Event loop: the connection has gone, which is no harm once all is here. */
  private void breakOff() {
    if (!isWhole) {
      pipe.end(State.CUT);
    }
  }

  /** Event loop: what fits goes in, and as much more is asked for as will fit. */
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
   * What the file is called in a form; null elsewhere. Waits for it to begin.
   *
   * @throws Problem also when there is none in the form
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

  /** What can be read without waiting; 0 also at the end. */
  @Override
  public int available() {
    return pipe.available();
  }

  /** Breaks it off behind what has arrived; nothing is read after this. The thread that reads. */
  @Override
  public void close() {
    pipe.end(State.CUT);
    context.runOnContext(
        run -> {
          pipe.leave();
          if (!isWhole) {
            request.pause(); // whoever answers decides about the rest
          }
          leaveGate();
        });
  }

  /** Event loop. */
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
