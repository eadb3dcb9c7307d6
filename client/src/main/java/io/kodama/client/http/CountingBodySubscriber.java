package io.kodama.client.http;

import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.LongConsumer;

/** Forwards a response body and reports the number of bytes received. */
final class CountingBodySubscriber<T> implements BodySubscriber<T> {

  private final BodySubscriber<T> delegate;
  private final LongConsumer onReceived;
  private long received;

  CountingBodySubscriber(BodySubscriber<T> delegate, LongConsumer onReceived) {
    this.delegate = delegate;
    this.onReceived = onReceived;
  }

  @Override
  public CompletionStage<T> getBody() {
    return delegate.getBody();
  }

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    delegate.onSubscribe(subscription);
  }

  @Override
  public void onNext(List<ByteBuffer> bytes) {
    received += bytes.stream().mapToLong(ByteBuffer::remaining).sum();
    delegate.onNext(bytes);
    onReceived.accept(received);
  }

  @Override
  public void onError(Throwable failure) {
    delegate.onError(failure);
  }

  @Override
  public void onComplete() {
    delegate.onComplete();
  }
}
