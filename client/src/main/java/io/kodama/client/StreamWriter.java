package io.kodama.client;

import io.kodama.client.frame.Button;
import io.kodama.client.frame.NewPost;
import io.kodama.client.frame.Post;
import io.kodama.client.http.BotApi;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.ProblemException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes a bot's answer that readers see grow. Pieces are sent in order, one request at a time.
 * Requests are idempotent, and are retried for about a minute after an I/O error, 429 or 5xx.
 * Thread-safe. An idle writer holds no resources.
 */
public final class StreamWriter {

  private static final int MAX_BYTES = 32 * 1024;
  private static final int MAX_RETRIES = 16;
  private static final Backoff BACKOFF =
      new Backoff(Duration.ofMillis(200), Duration.ofSeconds(10));

  /** The pause after each request. Text that is appended meanwhile is sent as one piece. */
  private static final Duration INTERVAL = Duration.ofMillis(50);

  private final BotApi api;
  private final Post placeholder;

  // Guarded by this.
  private String text = "";
  private boolean sending;
  private boolean finished;
  private @Nullable RuntimeException rejection;

  // Used by one sending thread at a time.
  private int confirmedLength;
  private boolean closedByServer;

  private StreamWriter(BotApi api, Post placeholder) {
    this.api = api;
    this.placeholder = placeholder;
  }

  /**
   * Posts the placeholder, and blocks until it is stored. Exceptions are as in {@link KodamaApi}.
   *
   * @param api an API with a bot's token
   * @param post the room and thread, and the start of the text, which may be empty
   */
  public static StreamWriter start(KodamaApi api, NewPost post) {
    checkSize(post.content());
    StreamWriter writer = new StreamWriter(api.bots(), retry(() -> api.bots().startStream(post)));
    if (!post.content().isEmpty()) {
      writer.append(post.content());
    }
    return writer;
  }

  /** Returns the placeholder, which has the answer's {@code seq}. */
  public Post post() {
    return placeholder;
  }

  /**
   * Appends text in the background. The server interrupts a stream after two minutes without a
   * call; an empty text keeps it open. After an exception, {@link #finish()} can still be called.
   *
   * @throws IllegalArgumentException if the answer would exceed 32 KiB; the text is not appended
   * @throws ProblemException if the server rejected earlier text, for example with {@code deleted}
   * @throws IllegalStateException after {@link #finish()}
   */
  public synchronized void append(String piece) {
    if (finished) {
      throw new IllegalStateException("The stream is finished");
    }
    if (rejection != null) {
      throw rejection;
    }
    String longer = text.concat(piece);
    checkSize(longer);
    text = longer;
    if (!sending) {
      sending = true;
      Thread.ofVirtual().name("kodama-stream-writer").start(this::sendAll);
    }
  }

  /**
   * Stores the appended text, even if the server has interrupted the stream. Blocks. Idempotent.
   */
  public Post finish() {
    return finish(null, List.of());
  }

  /**
   * Like {@link #finish()}, with buttons.
   *
   * @param content replaces the appended text, unless it is null
   */
  public Post finish(@Nullable String content, List<Button> buttons) {
    String whole;
    synchronized (this) {
      finished = true;
      whole = content == null ? text : content;
    }
    return retry(
        () ->
            api.finishStream(
                placeholder.roomId(), placeholder.seq(), whole.isEmpty() ? null : whole, buttons));
  }

  private void sendAll() {
    try {
      do {
        confirmedLength = retry(this::sendPiece);
        pause(INTERVAL);
      } while (continueSending());
    } catch (RuntimeException e) {
      synchronized (this) {
        // After a long outage, the next call sends the text again.
        rejection = isTransient(e) ? null : e;
        sending = false;
      }
    }
  }

  private synchronized boolean continueSending() {
    String piece = unsentText();
    sending = piece != null && !piece.isEmpty();
    return sending;
  }

  /** Returns null if the stream has ended. Half a surrogate pair waits for its other half. */
  private synchronized @Nullable String unsentText() {
    if (finished || closedByServer) {
      return null;
    }
    int end = text.length();
    boolean split = end > confirmedLength && Character.isHighSurrogate(text.charAt(end - 1));
    return text.substring(confirmedLength, split ? end - 1 : end);
  }

  /** Returns the length of the text that the server has afterwards. */
  private int sendPiece() {
    String piece = unsentText();
    if (piece == null) {
      return confirmedLength;
    }
    try {
      api.appendStream(placeholder.roomId(), placeholder.seq(), confirmedLength, piece);
      return confirmedLength + piece.length();
    } catch (ProblemException e) {
      if (e.code().equals("offset_mismatch") && confirmedLength > 0) {
        return 0; // the server has lost the text, for example in a restart
      }
      if (e.code().equals("closed")) {
        closedByServer = true;
        return confirmedLength;
      }
      throw e;
    }
  }

  private static void checkSize(String answer) {
    if (answer.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
      throw new IllegalArgumentException("An answer has at most 32 KiB. Start another stream.");
    }
  }

  private static boolean isTransient(RuntimeException e) {
    return e instanceof ProblemException problem
        ? problem.status() == 429 || problem.status() >= 500
        : e instanceof UncheckedIOException;
  }

  private static <T> T retry(Supplier<T> request) {
    for (int failures = 0; ; failures++) {
      try {
        return request.get();
      } catch (RuntimeException e) {
        if (!isTransient(e) || failures == MAX_RETRIES) {
          throw e;
        }
        Duration delay = BACKOFF.wait(failures, ThreadLocalRandom.current());
        Duration retryAfter = e instanceof ProblemException problem ? problem.retryAfter() : null;
        pause(retryAfter == null ? delay : delay.plus(retryAfter));
      }
    }
  }

  private static void pause(Duration duration) {
    try {
      Thread.sleep(duration);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UncheckedIOException(new InterruptedIOException("Interrupted before a retry"));
    }
  }
}
