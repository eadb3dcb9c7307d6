package io.kodama.core.rest;

import io.kodama.core.rest.ApiException.Code;
import io.kodama.platform.runtime.Json;
import io.kodama.platform.runtime.ParseCost;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Bounds the heap that all buffered request bodies use together. A request reserves its bytes as
 * they arrive, and their {@link ParseCost} before its handler runs.
 *
 * <p>A small body, such as a chat message, reserves nothing and never waits. Bodies that are read
 * before authentication have their own pool, so anonymous callers cannot block administrators.
 * Thread-safe.
 */
final class BodyBudget {

  private static final int KIB = 1024;
  private static final int UNRESERVED_BYTES = 16 * KIB;
  private static final int UNRESERVED_COST = 256 * KIB;

  /** The cost of each byte: a copy for the parser, and its text as UTF-16. */
  private static final int COST_PER_BYTE = 4;

  /** The additional cost of each byte of one field, which is copied while it is converted. */
  private static final int CONVERSION_COST_PER_BYTE = 12;

  /** Further requests are rejected at once, because each waiting one holds a request slot. */
  private static final int MAX_WAITING = 64;

  private static final Duration MAX_WAIT = Duration.ofSeconds(3);
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  /** One permit is one KiB. */
  private record Pool(Semaphore received, Semaphore parsed, int maxParsed) {
    Pool(long receivedBytes, long parsedBytes) {
      this(
          new Semaphore(toKib(receivedBytes)),
          new Semaphore(toKib(parsedBytes), true),
          toKib(parsedBytes));
    }
  }

  private final Pool ordinary;
  private final Pool large;
  private final Duration maxWait;

  BodyBudget() {
    this(Runtime.getRuntime().maxMemory(), MAX_WAIT);
  }

  BodyBudget(long heapBytes, Duration maxWait) {
    this.ordinary = new Pool(heapBytes / 16, heapBytes / 8);
    this.large = new Pool(Math.max(heapBytes / 8, Endpoint.ADMIN_MAX_BODY_BYTES), heapBytes / 4);
    this.maxWait = maxWait;
  }

  /** Returns an empty reservation for one request. */
  Reservation open(Endpoint endpoint) {
    return new Reservation(endpoint);
  }

  static ApiException exhausted() {
    return ApiException.busy(
        "The server is handling too many large requests. Try again later.", RETRY_AFTER);
  }

  private static int toKib(long bytes) {
    return Math.clamp(Math.ceilDiv(bytes, KIB), 0, Integer.MAX_VALUE);
  }

  private static long parseCost(Buffer body) {
    int length = body.length();
    long cost =
        (long) COST_PER_BYTE * length
            + (long) CONVERSION_COST_PER_BYTE * Math.min(length, Json.MAX_STRING_LENGTH);
    for (int from = 0; from < length; from += UNRESERVED_BYTES) {
      for (byte next : body.getBytes(from, Math.min(length, from + UNRESERVED_BYTES))) {
        cost += ParseCost.of(next);
      }
    }
    return cost;
  }

  /** The memory of one request. Closing it again has no effect. */
  final class Reservation implements AutoCloseable {

    private final Endpoint endpoint;
    private final Pool pool;
    private final AtomicInteger received = new AtomicInteger();
    private final AtomicInteger parsed = new AtomicInteger();

    private Reservation(Endpoint endpoint) {
      this.endpoint = endpoint;
      this.pool = endpoint.acceptsLargeBody() ? large : ordinary;
    }

    /** Returns whether the body may grow to this length. Never blocks. */
    boolean tryGrowTo(int length) {
      if (length <= UNRESERVED_BYTES) {
        return true;
      }
      int more = toKib(length) - received.get();
      boolean reserved = pool.received().tryAcquire(more);
      if (reserved) {
        received.addAndGet(more);
      }
      return reserved;
    }

    /**
     * Reserves the memory for parsing the complete body. May block; call it once.
     *
     * @throws ApiException 413 if the heap is too small for the body, 503 if the memory is in use
     */
    void reserveParsing(Buffer body) {
      boolean isImage =
          endpoint.acceptsLargeBody()
              && endpoint.permission().callers() != Permission.Callers.ADMINISTRATORS;
      long cost = isImage ? body.length() : parseCost(body);
      if (cost <= UNRESERVED_COST) {
        return;
      }
      if (endpoint.acceptsLargeBody() && toKib(cost) > pool.maxParsed()) {
        throw ApiException.of(
            Code.TOO_LARGE,
            "The request body has too many values for the server's memory. Split it into smaller requests.");
      }
      int permits = Math.min(toKib(cost), pool.maxParsed());
      try {
        if (pool.parsed().getQueueLength() >= MAX_WAITING
            || !pool.parsed().tryAcquire(permits, maxWait.toMillis(), TimeUnit.MILLISECONDS)) {
          throw exhausted();
        }
        parsed.set(permits);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw exhausted();
      }
    }

    @Override
    public void close() {
      release(received, pool.received());
      release(parsed, pool.parsed());
    }

    private static void release(AtomicInteger held, Semaphore permits) {
      if (held.get() > 0) {
        permits.release(held.getAndSet(0));
      }
    }
  }
}
