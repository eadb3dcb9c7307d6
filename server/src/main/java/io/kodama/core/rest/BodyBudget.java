package io.kodama.core.rest;

import io.kodama.core.rest.ApiException.Code;
import io.kodama.platform.capacity.EvictingBudget;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.FairShare.Limits;
import io.kodama.platform.capacity.FairShare.Permit;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.capacity.Requester;
import io.kodama.platform.http.ClientAddress;
import io.kodama.platform.runtime.Json;
import io.kodama.platform.runtime.ParseCost;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the heap that all buffered request bodies use together. Thread-safe.
 *
 * <p>An ordinary body is read before its caller is known. Until its handler starts, it can be
 * evicted in favor of newer ones, so stalled bodies never block others. A large body is read only
 * with a permit of its caller. Before a handler runs, its caller also needs a permit for the body's
 * {@link ParseCost}, unless that is as small as a chat message's.
 */
final class BodyBudget {

  private static final int KIB = 1024;
  private static final int SCAN_BYTES = 16 * KIB;
  private static final int UNRESERVED_COST = 256 * KIB;

  /** The connection and the request that a pending body keeps in memory. */
  private static final int REQUEST_BYTES = 4 * KIB;

  /** The cost of each byte: a copy for the parser, and its text as UTF-16. */
  private static final int COST_PER_BYTE = 4;

  /** The additional cost of each byte of one field, which is copied while it is converted. */
  private static final int CONVERSION_COST_PER_BYTE = 12;

  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final EvictingBudget pending;
  private final FairShare largeBodies;
  private final FairShare parsing;
  private final FairShare adminParsing;
  private final long maxAdminCost;

  BodyBudget() {
    // A waiter outlasts one stalled body.
    this(Runtime.getRuntime().maxMemory(), BodyReader.TIMEOUT.plusSeconds(10));
  }

  BodyBudget(long heapBytes, Duration maxWait) {
    int largeKib = toKib(HeapShare.LARGE_BODIES.bytes(heapBytes));
    int parsingKib = toKib(HeapShare.BODY_PARSING.bytes(heapBytes));
    this.maxAdminCost = HeapShare.BULK_WORK.bytes(heapBytes);
    this.pending = new EvictingBudget(HeapShare.PENDING_BODIES.bytes(heapBytes));
    this.largeBodies = share(largeKib, largeKib - largeKib / 4, maxWait);
    this.parsing = share(parsingKib, parsingKib - parsingKib / 4, maxWait);
    this.adminParsing = share(toKib(maxAdminCost), toKib(maxAdminCost), maxWait);
  }

  private static FairShare share(int kib, int kibPerOwner, Duration maxWait) {
    return new FairShare("large requests", new Limits(kib, kibPerOwner, 128, 64, maxWait));
  }

  /** Returns the empty body of a request from an address. */
  Body open(Endpoint endpoint, String address) {
    return new Body(endpoint, address);
  }

  static ApiException exhausted() {
    return ApiException.busy(
        "The server is handling too many large requests. Try again later.", RETRY_AFTER);
  }

  private static Permit acquire(FairShare share, Requester requester, long bytes) {
    return requester.call(() -> share.acquire(requester.owner(), toKib(bytes)));
  }

  private static int toKib(long bytes) {
    return Math.clamp(Math.ceilDiv(bytes, KIB), 0, Integer.MAX_VALUE / 2);
  }

  private static long parseCost(Buffer body) {
    int length = body.length();
    long cost =
        (long) COST_PER_BYTE * length
            + (long) CONVERSION_COST_PER_BYTE * Math.min(length, Json.MAX_STRING_LENGTH);
    for (int from = 0; from < length; from += SCAN_BYTES) {
      for (byte next : body.getBytes(from, Math.min(length, from + SCAN_BYTES))) {
        cost += ParseCost.of(next);
      }
    }
    return cost;
  }

  /**
   * The body of one request, and its permits. The event loop fills it, and then the request thread
   * takes it. Nothing else may refer to the bytes before that, or an eviction would free nothing.
   */
  final class Body extends EvictingBudget.Holder {

    private final Endpoint endpoint;
    private final String address;
    private volatile @Nullable Buffer bytes;
    private volatile @Nullable Runnable onEviction;
    private int declaredLength;
    private @Nullable Permit largePermit;
    private @Nullable Permit parsePermit;

    private Body(Endpoint endpoint, String address) {
      super(pending);
      this.endpoint = endpoint;
      this.address = address;
    }

    /** Waits for the memory of a large body, and for one copy of it. Call before {@link #begin}. */
    void reserveLarge(Requester requester, long length) {
      largePermit = acquire(largeBodies, requester, 2 * length);
    }

    /**
     * @param length the declared length, or 0 if it is unknown
     * @param onEviction runs on any thread
     */
    void begin(int length, Runnable onEviction) {
      this.declaredLength = length;
      this.onEviction = onEviction;
      bytes = Buffer.buffer(length);
      count(0);
    }

    void append(Buffer chunk) {
      Buffer received = bytes;
      if (received != null) {
        count(received.appendBuffer(chunk).length());
      }
    }

    /** A buffer of unknown length grows by doubling. */
    private void count(int length) {
      if (largePermit == null) {
        hold(REQUEST_BYTES + (declaredLength > 0 ? declaredLength : 2L * length));
      }
    }

    /**
     * Waits for the memory to parse the complete body, and returns the body. Call it once.
     *
     * @throws ApiException 413 if the heap is too small for the body, 503 if it was evicted
     */
    Buffer take(Requester requester) {
      long cost = cost();
      if (cost > UNRESERVED_COST) {
        parsePermit =
            acquire(endpoint.isAdministrative() ? adminParsing : parsing, requester, cost);
      }
      if (largePermit != null && !endpoint.isImageUpload()) {
        largePermit.close(); // the cost includes the bytes
      }
      Buffer complete = bytes;
      if (!leave()) {
        throw exhausted();
      }
      return complete == null ? Buffer.buffer(0) : complete;
    }

    private long cost() {
      Buffer complete = bytes;
      long cost = complete == null || endpoint.isImageUpload() ? 0 : parseCost(complete);
      if (endpoint.isAdministrative() && cost > maxAdminCost) {
        throw ApiException.of(
            Code.TOO_LARGE,
            "The request body has too many values for the server's memory. Split it into smaller requests.");
      }
      return cost;
    }

    @Override
    protected Object owner() {
      return ClientAddress.network(address);
    }

    @Override
    protected void evict() {
      bytes = null;
      Runnable listener = onEviction;
      if (listener != null) {
        listener.run();
      }
    }

    /** The connection can refer to this object for longer than the request lasts. */
    @Override
    public void close() {
      super.close();
      bytes = null;
      if (largePermit != null) {
        largePermit.close();
      }
      if (parsePermit != null) {
        parsePermit.close();
      }
    }
  }
}
