package io.kodama.core.gateway.connection;

import io.kodama.core.auth.AccessTokens.Verified;
import io.kodama.core.presence.Presence.Session;
import io.kodama.core.store.Credential;
import io.kodama.core.store.Right;
import io.kodama.core.store.Viewer;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.Cancellation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The state of a connection: {@link AwaitingHello} → {@link Joining} → {@link Open} → {@link
 * Closing}. Every state can move to {@link Closing}, which is final.
 */
sealed interface ConnectionState {

  /** The approximate memory of a connection, which counts as a buffer until its hello. */
  int ANONYMOUS_BYTES = 4 * 1024;

  /** The socket is open and accepts only {@code hello}. */
  record AwaitingHello(long deadlineNanos) implements ConnectionState {}

  /**
   * The hello is being verified and the user's rooms are being loaded. Room changes, and frames
   * that the client sends before the welcome, are buffered.
   */
  record Joining(
      long deadlineNanos,
      List<Runnable> changes,
      List<Runnable> earlyFrames,
      Cancellation handshake)
      implements ConnectionState {

    /**
     * Maximum number of buffered room changes. Beyond it, the client is asked to reconnect later.
     */
    static final int MAX_CHANGES = 10_000;

    /**
     * Reading pauses until the welcome once this many frames are buffered. Frames from the same
     * socket read are still added.
     */
    static final int MAX_EARLY_FRAMES = 16;

    static final Duration TIMEOUT = Duration.ofSeconds(30);

    Joining(long deadlineNanos) {
      this(deadlineNanos, new ArrayList<>(2), new ArrayList<>(2), new Cancellation());
    }
  }

  /** The welcome has been sent. */
  record Open(Identity identity) implements ConnectionState {}

  /**
   * A close frame was written, or writing it failed. Further input is read and discarded, so that a
   * TCP reset does not destroy the frame.
   */
  record Closing(long deadlineNanos, boolean wasOpen) implements ConnectionState {

    /** How long a client may take to read the close frame and close its side. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The close timeout for a slow client, whose close frame is queued behind unread data. */
    static final Duration SLOW_CLIENT_TIMEOUT = Duration.ofSeconds(30);
  }

  /**
   * The authenticated client.
   *
   * @param expiresAt the token's expiry
   * @param canWrite whether the token had the write right, which a bot may lack
   * @param guestAtHandshake may be outdated; {@code GuestFilter} has the current value
   * @param receiptDevice the token's device, which all tabs of a browser share, or else the hello's
   */
  record Identity(
      Session session,
      Credential credential,
      Instant expiresAt,
      boolean canWrite,
      boolean guestAtHandshake,
      DeviceId receiptDevice) {

    static Identity of(Session session, Verified.Valid token, boolean guest) {
      return new Identity(
          session,
          token.credential(),
          token.expiresAt(),
          token.hasRight(Right.WRITE),
          guest,
          Objects.requireNonNullElse(token.deviceId(), session.deviceId()));
    }

    UserId userId() {
      return session.userId();
    }

    /** A connection needs the read right, and is closed when it loses it. */
    Viewer viewer() {
      return new Viewer(userId(), credential, true);
    }

    DeviceId deviceId() {
      return session.deviceId();
    }

    /** Returns this identity with a new token. */
    Identity withToken(Verified.Valid token) {
      return of(session, token, guestAtHandshake);
    }
  }
}
