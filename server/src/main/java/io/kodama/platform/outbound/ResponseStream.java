package io.kodama.platform.outbound;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A response body whose reads time out, unlike those of the JDK's {@code ofInputStream}. It holds
 * at most two batches of buffers. One thread reads; any thread may close it.
 */
public final class ResponseStream extends InputStream
    implements HttpResponse.BodySubscriber<InputStream> {

  /** An empty element marks the end. */
  private final BlockingQueue<Optional<List<ByteBuffer>>> batches = new LinkedBlockingQueue<>();

  private final Duration timeout;
  private Iterator<ByteBuffer> batch = Collections.emptyIterator();
  private ByteBuffer buffer = ByteBuffer.allocate(0);
  private boolean ended;
  private volatile Flow.@Nullable Subscription subscription;
  private volatile @Nullable Throwable failure;

  /**
   * @param timeout how long a read waits for data
   */
  public ResponseStream(Duration timeout) {
    this.timeout = timeout;
  }

  @Override
  public int read() throws IOException {
    return fill() ? Byte.toUnsignedInt(buffer.get()) : -1;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    if (length > 0 && !fill()) {
      return -1;
    }
    int count = Math.min(length, buffer.remaining());
    buffer.get(target, offset, count);
    return count;
  }

  /** Returns false at the end of the body. */
  private boolean fill() throws IOException {
    while (!buffer.hasRemaining() && !ended) {
      if (batch.hasNext()) {
        buffer = batch.next();
      } else {
        awaitBatch();
      }
    }
    if (ended && failure != null) {
      throw new IOException("the response is incomplete", failure);
    }
    return !ended;
  }

  private void awaitBatch() throws IOException {
    try {
      Optional<List<ByteBuffer>> next =
          Optional.ofNullable(batches.poll(timeout.toNanos(), TimeUnit.NANOSECONDS))
              .orElseThrow(
                  () -> new HttpTimeoutException("no data for " + timeout.toMillis() + " ms"));
      ended = next.isEmpty();
      if (next.isPresent()) {
        batch = next.get().iterator();
        Objects.requireNonNull(subscription).request(1);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  @Override
  public void close() {
    onError(new IOException("the stream is closed"));
    Flow.Subscription current = subscription;
    if (current != null) {
      current.cancel();
    }
  }

  @Override
  public CompletionStage<InputStream> getBody() {
    return CompletableFuture.completedStage(this);
  }

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    this.subscription = subscription;
    if (failure == null) {
      subscription.request(1);
    } else {
      subscription.cancel();
    }
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    batches.add(Optional.of(buffers));
  }

  @Override
  public void onError(Throwable cause) {
    failure = cause;
    onComplete();
  }

  @Override
  public void onComplete() {
    batches.add(Optional.empty());
  }
}
