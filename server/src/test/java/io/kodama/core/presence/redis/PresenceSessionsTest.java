package io.kodama.core.presence.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.presence.Presence.ConnectResult;
import io.kodama.core.presence.Presence.Session;
import io.kodama.core.presence.redis.PresenceRegistry.HeartbeatResult;
import io.kodama.core.presence.redis.PresenceRegistry.StartResult;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests the events that can occur between a request to the registry and its response. */
class PresenceSessionsTest {

  private static final HeartbeatResult HELD = new HeartbeatResult(true, false);
  private static final HeartbeatResult LOST = new HeartbeatResult(false, false);
  private static final long NOW = 1_000_000;

  private final FakeRegistry registry = new FakeRegistry();
  private final AtomicLong nanos = new AtomicLong();
  private final AtomicInteger losses = new AtomicInteger();
  private final PresenceSessions sessions =
      new PresenceSessions(
          registry, () -> Instant.ofEpochMilli(NOW), nanos::get, losses::incrementAndGet);

  /** A registry whose responses the test completes. */
  private static final class FakeRegistry implements PresenceRegistry {
    final List<String> calls = new ArrayList<>();
    final List<PresenceLease> acquiredLeases = new ArrayList<>();
    CompletableFuture<StartResult> started = new CompletableFuture<>();
    CompletableFuture<Object> leaseAcquired = new CompletableFuture<>();
    CompletableFuture<Object> registered = new CompletableFuture<>();
    CompletableFuture<Object> ended = CompletableFuture.completedFuture("ended");
    CompletableFuture<HeartbeatResult> beat = new CompletableFuture<>();

    @Override
    public CompletableFuture<StartResult> start(Session session, PresenceLease under) {
      calls.add("start " + name(session) + " under " + name(under));
      return started;
    }

    @Override
    public CompletableFuture<?> end(Session session) {
      calls.add("end " + name(session));
      return ended;
    }

    @Override
    public CompletableFuture<?> acquire(PresenceLease lease) {
      acquiredLeases.add(lease);
      calls.add("take " + name(lease));
      return leaseAcquired;
    }

    @Override
    public CompletableFuture<?> register(PresenceLease under, List<LocalPresenceSession> some) {
      calls.add(
          "register "
              + (some.size() == 1 ? name(some.getFirst().session()) : some.size())
              + " under "
              + name(under));
      return registered;
    }

    @Override
    public CompletableFuture<HeartbeatResult> heartbeat(PresenceLease lease) {
      return beat;
    }

    @Override
    public CompletableFuture<?> end(PresenceLease lease) {
      calls.add("end " + name(lease));
      return CompletableFuture.completedFuture("ended");
    }

    String name(PresenceLease lease) {
      return acquiredLeases.contains(lease)
          ? "lease " + (acquiredLeases.indexOf(lease) + 1)
          : "lease 0";
    }

    static String name(Session session) {
      return session.userId() + ":" + session.connectionId();
    }

    /** Returns and clears the calls made since the last invocation. */
    List<String> drainCalls() {
      List<String> drained = List.copyOf(calls);
      calls.clear();
      return drained;
    }
  }

  private static Session session(long user, long connection) {
    return new Session(new UserId(user), new DeviceId("phone"), "gateway", connection);
  }

  private static StartResult live() {
    return new StartResult.Live(NOW + 5, null);
  }

  private static CompletableFuture<Object> done() {
    return CompletableFuture.completedFuture("done");
  }

  private static <T> CompletableFuture<T> failed() {
    return CompletableFuture.failedFuture(new IllegalStateException("away"));
  }

  private void begin() {
    registry.leaseAcquired.complete("taken");
    registry.started = CompletableFuture.completedFuture(live());
    registry.registered = done();
  }

  private void beat(HeartbeatResult response) {
    registry.beat = CompletableFuture.completedFuture(response);
    sessions.heartbeat();
  }

  private void advanceOneMinute() {
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
  }

  @Test
  void shouldConnectAfterLeaseIsAcquired() {
    CompletableFuture<ConnectResult> connecting = sessions.connect(session(1, 1));
    assertThat(registry.drainCalls()).containsExactly("take lease 1");

    registry.leaseAcquired.complete("taken");

    assertThat(registry.drainCalls()).containsExactly("start 1:1 under lease 1", "end lease 0");
    registry.started.complete(new StartResult.Live(NOW, session(1, 7)));
    assertThat(connecting.join()).isEqualTo(new ConnectResult.Live(session(1, 7)));
  }

  @Test
  void shouldRemoveSessionThatEndedWhileConnecting() {
    registry.leaseAcquired.complete("taken");
    sessions.connect(session(1, 1));
    sessions.disconnect(session(1, 1));
    registry.drainCalls();

    registry.started.complete(live());

    assertThat(registry.drainCalls()).containsExactly("end 1:1");
  }

  @Test
  void shouldNotRemoveReplacingSession() {
    registry.leaseAcquired.complete("taken");
    sessions.connect(session(1, 1));
    CompletableFuture<StartResult> first = registry.started;
    registry.started = new CompletableFuture<>();
    sessions.connect(session(1, 2));
    registry.drainCalls();

    first.complete(live());
    registry.started.complete(new StartResult.Live(NOW + 6, session(1, 1)));
    sessions.disconnect(session(1, 1));

    assertThat(registry.drainCalls()).containsExactly("end 1:1", "end 1:1");
    advanceOneMinute();
    registry.registered = done();
    beat(LOST);
    assertThat(registry.drainCalls())
        .containsExactly("take lease 2", "register 1:2 under lease 2", "end lease 1");
  }

  @Test
  void shouldAllowConnectDuringRegistryOutageAndRegisterLater() {
    registry.leaseAcquired.completeExceptionally(new IllegalStateException("away"));

    assertThat(sessions.connect(session(1, 1)).join()).isEqualTo(new ConnectResult.Live(null));
    assertThat(sessions.connect(session(1, 2)).join())
        .isEqualTo(new ConnectResult.Live(session(1, 1)));
    registry.drainCalls();
    registry.leaseAcquired = done();
    registry.registered = done();
    beat(LOST);

    assertThat(registry.drainCalls())
        .containsExactly("take lease 2", "register 1:2 under lease 2", "end lease 1");
    assertThat(losses).hasValue(1);
  }

  @Test
  void shouldForgetRejectedSession() {
    begin();
    registry.started = CompletableFuture.completedFuture(new StartResult.TooManyDevices(3));
    assertThat(sessions.connect(session(1, 1)).join())
        .isEqualTo(new ConnectResult.TooManyDevices(3));
    registry.drainCalls();

    beat(LOST);

    assertThat(registry.drainCalls()).containsExactly("take lease 2", "end lease 1");
  }

  @Test
  void shouldReregisterInChunksThenEndOldLease() {
    begin();
    for (int user = 1; user <= 2 * PresenceRegistry.BATCH_SIZE + 1; user++) {
      sessions.connect(session(user, user));
    }
    registry.drainCalls();

    registry.registered = new CompletableFuture<>();
    beat(LOST);
    assertThat(registry.drainCalls())
        .as("one at a time")
        .containsExactly("take lease 2", "register 200 under lease 2");
    beat(LOST);
    assertThat(registry.drainCalls()).as("a call is in progress").isEmpty();

    CompletableFuture<Object> first = registry.registered;
    registry.registered = done();
    first.complete("registered");

    assertThat(registry.drainCalls())
        .hasSize(3)
        .startsWith("register 200 under lease 2")
        .endsWith("end lease 1");
  }

  @Test
  void shouldRemoveSessionThatEndedWhileRegistering() {
    begin();
    sessions.connect(session(1, 1));
    sessions.connect(session(2, 2));
    registry.registered = new CompletableFuture<>();
    beat(LOST);
    sessions.disconnect(session(1, 1));
    registry.drainCalls();

    registry.registered.complete("registered");

    assertThat(registry.drainCalls()).containsExactly("end 1:1", "end lease 1");
  }

  @Test
  void shouldRegisterPendingConnectUnderNewerLease() {
    begin();
    registry.started = new CompletableFuture<>();
    CompletableFuture<ConnectResult> connecting = sessions.connect(session(1, 1));
    beat(LOST);
    assertThat(registry.drainCalls())
        .endsWith("start 1:1 under lease 1", "take lease 2", "end lease 1");

    registry.started.complete(new StartResult.Live(NOW, session(1, 9)));

    assertThat(registry.drainCalls()).containsExactly("register 1:1 under lease 2");
    assertThat(connecting.join()).isEqualTo(new ConnectResult.Live(session(1, 9)));
  }

  @Test
  void shouldRegisterSessionRejectedByLostLease() {
    begin();
    registry.started = CompletableFuture.completedFuture(new StartResult.LeaseLost());
    registry.drainCalls();

    assertThat(sessions.connect(session(1, 1)).join()).isEqualTo(new ConnectResult.Live(null));

    assertThat(registry.drainCalls())
        .containsExactly(
            "start 1:1 under lease 1", "take lease 2", "register 1:1 under lease 2", "end lease 1");
    assertThat(losses).hasValue(1);
  }

  @Test
  void shouldThrottleReregistrationAfterFailure() {
    begin();
    sessions.connect(session(1, 1));
    advanceOneMinute();
    registry.ended = failed();
    sessions.disconnect(session(2, 2));
    registry.drainCalls();

    beat(HELD);
    assertThat(registry.drainCalls())
        .containsExactly("take lease 2", "register 1:1 under lease 2", "end lease 1");

    sessions.disconnect(session(2, 2));
    registry.drainCalls();
    beat(HELD);
    assertThat(registry.drainCalls()).as("rests").isEmpty();
    advanceOneMinute();
    beat(HELD);
    assertThat(registry.drainCalls()).startsWith("take lease 3");
    advanceOneMinute();
    beat(HELD);
    assertThat(registry.drainCalls()).as("the lease is confirmed").isEmpty();
    assertThat(losses).as("nothing was lost").hasValue(0);
  }

  @Test
  void shouldRetryFailedRegistration() {
    begin();
    sessions.connect(session(1, 1));
    advanceOneMinute();
    registry.registered = failed();
    beat(LOST);
    registry.drainCalls();

    advanceOneMinute();
    registry.registered = done();
    beat(HELD);

    assertThat(registry.drainCalls())
        .containsExactly("take lease 3", "register 1:1 under lease 3", "end lease 2");
  }

  @Test
  void shouldRunOneHeartbeatAtATimeWhileWorkRemains() {
    begin();
    sessions.heartbeat();
    CompletableFuture<HeartbeatResult> first = registry.beat;
    registry.beat = new CompletableFuture<>();
    sessions.heartbeat();
    assertThat(registry.beat.getNumberOfDependents()).isZero();

    first.complete(new HeartbeatResult(true, true));
    assertThat(registry.beat.getNumberOfDependents()).isEqualTo(1);
    registry.beat.completeExceptionally(new IllegalStateException("away"));

    registry.beat = new CompletableFuture<>();
    sessions.heartbeat();
    assertThat(registry.beat.getNumberOfDependents()).as("after a failure").isEqualTo(1);
  }

  @Test
  void shouldEndItsLeaseWhenClosed() {
    begin();
    sessions.connect(session(1, 1));
    registry.drainCalls();

    sessions.close(Duration.ofSeconds(60));
    sessions.close(Duration.ofSeconds(60));
    beat(LOST);

    assertThat(registry.drainCalls()).containsExactly("end lease 1");
  }
}
