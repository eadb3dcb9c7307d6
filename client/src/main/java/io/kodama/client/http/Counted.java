package io.kodama.client.http;

import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.LongConsumer;

/** Forwards a response body and reports the number of bytes received. */
final class Counted<T> implements BodySubscriber<T> {

  private final BodySubscriber<T> next;
  private final LongConsumer onReceived;
  private long received;

  Counted(BodySubscriber<T> next, LongConsumer onReceived) {
    this.next = next;
    this.onReceived = onReceived;
  }

  @Override
  public CompletionStage<T> getBody() {
    return next.getBody();
  }

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    next.onSubscribe(subscription);
  }

  @Override
  public void onNext(List<ByteBuffer> bytes) {
    received += bytes.stream().mapToLong(ByteBuffer::remaining).sum();
    next.onNext(bytes);
    onReceived.accept(received);
  }

  @Override
  public void onError(Throwable failure) {
    next.onError(failure);
  }

  @Override
  public void onComplete() {
    next.onComplete();
  }
}
