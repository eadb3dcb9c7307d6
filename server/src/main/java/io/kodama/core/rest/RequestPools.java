package io.kodama.core.rest;

import io.kodama.model.Attachment;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.FairShare.Limits;
import io.kodama.platform.capacity.HeapShare;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Gives each kind of request its own slots, so that no other kind can displace sending and reading.
 * Each pool is shared fairly among the owners of its requests. Thread-safe.
 */
public final class RequestPools {

  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  /** More concurrent requests of one user would only queue for a database connection. */
  private static final int RUNNING_PER_OWNER = 16;

  /** The rows of a full read budget, and their encoded form. */
  private static final int BYTES_PER_READ = 3 << 19;

  private static final int MIN_READS = 8;

  /** The two buffers of an upload, and the two of a download. */
  private static final int BYTES_PER_TRANSFER = 256 << 10;

  private static final int MAX_TRANSFERS =
      Math.clamp(
          HeapShare.TRANSFERS.count(BYTES_PER_TRANSFER), 4 * Attachment.MAX_PER_MESSAGE, 200);

  /** Applies to uploads, and to downloads from remote storage. */
  static final Limits TRANSFER_LIMITS =
      new Limits(MAX_TRANSFERS, MAX_TRANSFERS / 4, 256, 128, MAX_WAIT);

  private final FairShare sends;
  private final FairShare reads;
  private final FairShare changes;
  private final FairShare administration;
  private final FairShare anonymous;

  /** Mostly file links. Slow file storage must not block the sign-ins of the same network. */
  private final FairShare anonymousReads;

  private final FairShare uploads = new FairShare("file uploads", TRANSFER_LIMITS);
  private final FairShare images =
      new FairShare("image uploads", new Limits(4, 1, 64, 32, MAX_WAIT));

  RequestPools(int maxRequests) {
    int maxReads =
        Math.min(maxRequests, Math.max(MIN_READS, HeapShare.READS.count(BYTES_PER_READ)));
    // A send mostly waits for its commit or for a backend's check, so a user may run more of them.
    int sendsPerUser = Math.max(perUser(maxRequests).runningPerOwner(), maxRequests / 4);
    this.sends = new FairShare("send requests", limits(maxRequests, maxRequests, sendsPerUser));
    this.reads =
        new FairShare(
            "requests", limits(maxRequests, maxReads, perUser(maxReads).runningPerOwner()));
    this.changes = new FairShare("requests", perUser(maxRequests));
    this.administration =
        new FairShare("requests", limits(maxRequests, maxRequests, Math.ceilDiv(maxRequests, 4)));
    this.anonymousReads =
        new FairShare("requests", limits(maxRequests, maxRequests, Math.ceilDiv(maxRequests, 2)));
    this.anonymous =
        new FairShare("requests", limits(maxRequests, maxRequests, Math.ceilDiv(maxRequests, 4)));
  }

  /** Returns the limits of a pool whose owners are users or bots. */
  public static Limits perUser(int maxRequests) {
    int perOwner = Math.max(RUNNING_PER_OWNER, maxRequests / RUNNING_PER_OWNER);
    return limits(maxRequests, maxRequests, Math.min(threeQuarters(maxRequests), perOwner));
  }

  /** An owner's running and waiting requests are together at most three quarters of the maximum. */
  private static Limits limits(int maxRequests, int running, int runningPerOwner) {
    int waitingPerOwner = threeQuarters(maxRequests) - runningPerOwner;
    return new Limits(running, runningPerOwner, maxRequests, waitingPerOwner, MAX_WAIT);
  }

  private static int threeQuarters(int count) {
    return count - count / 4;
  }

  /** Reads are short and frequent, so their handlers run without a {@link RequestScope}. */
  boolean isForReads(@Nullable FairShare pool) {
    return reads.equals(pool);
  }

  /** Returns the pool for an endpoint, or null if the endpoint has a share of its own. */
  @Nullable FairShare select(Endpoint endpoint) {
    if (endpoint.workload() instanceof Workload.Expensive) {
      return null;
    }
    if (endpoint.isStreamed()) {
      return uploads;
    }
    if (endpoint.isImageUpload()) {
      return images;
    }
    if (endpoint.workload() == Workload.Pooled.SENDING) {
      return sends;
    }
    boolean isRead = endpoint.method().equals("GET");
    return switch (endpoint.permission().callers()) {
      case ANYONE -> isRead ? anonymousReads : anonymous;
      case ADMINISTRATORS -> administration;
      case USERS, USERS_AND_BOTS -> isRead ? reads : changes;
    };
  }
}
