package io.kodama.core.gateway;

import io.kodama.core.auth.AccessTokens.Verified;
import io.kodama.core.presence.Presence.Session;
import io.kodama.core.store.Credential;
import io.kodama.core.store.Right;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Where a connection stands: {@link AwaitingHello} → {@link Joining} → {@link Open} → {@link
 * Closing}; from every state to {@link Closing}, from there to nowhere.
 */
sealed interface ConnectionState {

  /** The socket is open; nothing but {@code hello} is taken. */
  record AwaitingHello(long deadlineNanos) implements ConnectionState {}

  /**
   * The hello is being checked and the user's rooms are looked up. What changes about the rooms
   * meanwhile waits, and so does what a client sends that does not wait for the welcome.
   */
  record Joining(long deadlineNanos, List<Runnable> changes, List<Runnable> early)
      implements ConnectionState {

    /** Most changes that wait; a user whose rooms change faster comes back later. */
    static final int MAX_CHANGES = 10_000;

    /**
     * So many frames wait, and what was read from the socket together with them; then nothing more
     * is read until the welcome.
     */
    static final int MAX_EARLY = 16;

    Joining(long deadlineNanos) {
      this(deadlineNanos, new ArrayList<>(2), new ArrayList<>(2));
    }
  }

  /** Welcomed. */
  record Open(Identity identity) implements ConnectionState {}

  /**
   * A close frame was written, or could not be; what still comes is read and dropped, so that the
   * frame is not lost to a reset.
   */
  record Closing(long deadlineNanos) implements ConnectionState {}

  /**
   * Who is at the other end.
   *
   * @param expiresAt when the token ends
   * @param writes whether it might send messages when it came: a bot may have no right to
   */
  record Identity(Session session, Credential credential, Instant expiresAt, boolean writes) {

    static Identity of(Session session, Verified.Valid token) {
      return new Identity(session, token.credential(), token.expiresAt(), token.may(Right.WRITE));
    }

    UserId userId() {
      return session.userId();
    }

    DeviceId deviceId() {
      return session.deviceId();
    }

    /** The same with a new token. */
    Identity with(Verified.Valid token) {
      return of(session, token);
    }
  }
}
