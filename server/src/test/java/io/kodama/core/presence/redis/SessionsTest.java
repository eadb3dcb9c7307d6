package io.kodama.core.presence.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.presence.Presence.Connected;
import io.kodama.core.presence.Presence.Session;
import io.kodama.core.presence.redis.Registry.Beat;
import io.kodama.core.presence.redis.Registry.Started;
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
class SessionsTest {

  private static final Beat HELD = new Beat(true, false);
  private static final Beat LOST = new Beat(false, false);
  private static final long NOW = 1_000_000;

  private final FakeRegistry registry = new FakeRegistry();
  private final AtomicLong nanos = new AtomicLong();
  private final AtomicInteger losses = new AtomicInteger();
  private final Sessions sessions =
      new Sessions(registry, () -> Instant.ofEpochMilli(NOW), nanos::get, losses::incrementAndGet);

  /** A registry whose responses the test completes. */
  private static final class FakeRegistry implements Registry {
    final List<String> calls = new ArrayList<>();
    final List<Lease> taken = new ArrayList<>();
    CompletableFuture<Started> started = new CompletableFuture<>();
    CompletableFuture<Object> took = new CompletableFuture<>();
    CompletableFuture<Object> registered = new CompletableFuture<>();
    CompletableFuture<Object> ended = CompletableFuture.completedFuture("ended");
    CompletableFuture<Beat> beat = new CompletableFuture<>();

    @Override
    public CompletableFuture<Started> start(Session session, Lease under) {
      calls.add("start " + name(session) + " under " + name(under));
      return started;
    }

    @Override
    public CompletableFuture<?> end(Session session) {
      calls.add("end " + name(session));
      return ended;
    }

    @Override
    public CompletableFuture<?> take(Lease lease) {
      taken.add(lease);
      calls.add("take " + name(lease));
      return took;
    }

    @Override
    public CompletableFuture<?> register(Lease under, List<LocalSession> some) {
      calls.add(
          "register "
              + (some.size() == 1 ? name(some.getFirst().session()) : some.size())
              + " under "
              + name(under));
      return registered;
    }

    @Override
    public CompletableFuture<Beat> beat(Lease lease) {
      return beat;
    }

    @Override
    public CompletableFuture<?> end(Lease lease) {
      calls.add("end " + name(lease));
      return CompletableFuture.completedFuture("ended");
    }

    String name(Lease lease) {
      return taken.contains(lease) ? "lease " + (taken.indexOf(lease) + 1) : "lease 0";
    }

    static String name(Session session) {
      return session.userId() + ":" + session.connectionId();
    }

    /** Returns and clears the calls made since the last invocation. */
    List<String> news() {
      List<String> news = List.copyOf(calls);
      calls.clear();
      return news;
    }
  }

  private static Session session(long user, long connection) {
    return new Session(new UserId(user), new DeviceId("phone"), "gateway", connection);
  }

  private static Started live() {
    return new Started.Live(NOW + 5, null);
  }

  private static CompletableFuture<Object> done() {
    return CompletableFuture.completedFuture("done");
  }

  private static <T> CompletableFuture<T> failed() {
    return CompletableFuture.failedFuture(new IllegalStateException("away"));
  }

  private void begin() {
    registry.took.complete("taken");
    registry.started = CompletableFuture.completedFuture(live());
    registry.registered = done();
  }

  private void beat(Beat answer) {
    registry.beat = CompletableFuture.completedFuture(answer);
    sessions.beat();
  }

  private void rest() {
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
  }

  @Test
  void shouldConnectWhenTheLeaseIsTaken() {
    CompletableFuture<Connected> connecting = sessions.connect(session(1, 1));
    assertThat(registry.news()).containsExactly("take lease 1");

    registry.took.complete("taken");

    assertThat(registry.news()).containsExactly("start 1:1 under lease 1", "end lease 0");
    registry.started.complete(new Started.Live(NOW, session(1, 7)));
    assertThat(connecting.join()).isEqualTo(new Connected.Live(session(1, 7)));
  }

  @Test
  void shouldTakeOutASessionThatEndedWhileItConnected() {
    registry.took.complete("taken");
    sessions.connect(session(1, 1));
    sessions.disconnect(session(1, 1));
    registry.news();

    registry.started.complete(live());

    assertThat(registry.news()).containsExactly("end 1:1");
  }

  @Test
  void shouldNotTakeOutTheSessionThatReplacedOneHere() {
    registry.took.complete("taken");
    sessions.connect(session(1, 1));
    CompletableFuture<Started> first = registry.started;
    registry.started = new CompletableFuture<>();
    sessions.connect(session(1, 2));
    registry.news();

    first.complete(live());
    registry.started.complete(new Started.Live(NOW + 6, session(1, 1)));
    sessions.disconnect(session(1, 1));

    assertThat(registry.news()).containsExactly("end 1:1", "end 1:1");
    rest();
    registry.registered = done();
    beat(LOST);
    assertThat(registry.news())
        .containsExactly("take lease 2", "register 1:2 under lease 2", "end lease 1");
  }

  @Test
  void shouldLetLiveWhoConnectsWhileTheRegistryIsAwayAndRegisterThemLater() {
    registry.took.completeExceptionally(new IllegalStateException("away"));

    assertThat(sessions.connect(session(1, 1)).join()).isEqualTo(new Connected.Live(null));
    assertThat(sessions.connect(session(1, 2)).join()).isEqualTo(new Connected.Live(session(1, 1)));
    registry.news();
    registry.took = done();
    registry.registered = done();
    beat(LOST);

    assertThat(registry.news())
        .containsExactly("take lease 2", "register 1:2 under lease 2", "end lease 1");
    assertThat(losses).hasValue(1);
  }

  @Test
  void shouldForgetWhoIsRefused() {
    begin();
    registry.started = CompletableFuture.completedFuture(new Started.TooManyDevices(3));
    assertThat(sessions.connect(session(1, 1)).join()).isEqualTo(new Connected.TooManyDevices(3));
    registry.news();

    beat(LOST);

    assertThat(registry.news()).containsExactly("take lease 2", "end lease 1");
  }

  @Test
  void shouldRegisterAnewInChunksAndThenEndTheOldLease() {
    begin();
    for (int user = 1; user <= 2 * Registry.CHUNK + 1; user++) {
      sessions.connect(session(user, user));
    }
    registry.news();

    registry.registered = new CompletableFuture<>();
    beat(LOST);
    assertThat(registry.news())
        .as("one at a time")
        .containsExactly("take lease 2", "register 200 under lease 2");
    beat(LOST);
    assertThat(registry.news()).as("is under way").isEmpty();

    CompletableFuture<Object> first = registry.registered;
    registry.registered = done();
    first.complete("registered");

    assertThat(registry.news())
        .hasSize(3)
        .startsWith("register 200 under lease 2")
        .endsWith("end lease 1");
  }

  @Test
  void shouldTakeOutWhoLeftWhileBeingRegistered() {
    begin();
    sessions.connect(session(1, 1));
    sessions.connect(session(2, 2));
    registry.registered = new CompletableFuture<>();
    beat(LOST);
    sessions.disconnect(session(1, 1));
    registry.news();

    registry.registered.complete("registered");

    assertThat(registry.news()).containsExactly("end 1:1", "end lease 1");
  }

  @Test
  void shouldNotOvertakeAConnectButRegisterItUnderTheNewerLease() {
    begin();
    registry.started = new CompletableFuture<>();
    CompletableFuture<Connected> connecting = sessions.connect(session(1, 1));
    beat(LOST);
    assertThat(registry.news()).endsWith("start 1:1 under lease 1", "take lease 2", "end lease 1");

    registry.started.complete(new Started.Live(NOW, session(1, 9)));

    assertThat(registry.news()).containsExactly("register 1:1 under lease 2");
    assertThat(connecting.join()).isEqualTo(new Connected.Live(session(1, 9)));
  }

  @Test
  void shouldRegisterWhomALostLeaseTurnedAway() {
    begin();
    registry.started = CompletableFuture.completedFuture(new Started.LeaseLost());
    registry.news();

    assertThat(sessions.connect(session(1, 1)).join()).isEqualTo(new Connected.Live(null));

    assertThat(registry.news())
        .containsExactly(
            "start 1:1 under lease 1", "take lease 2", "register 1:1 under lease 2", "end lease 1");
    assertThat(losses).hasValue(1);
  }

  @Test
  void shouldRegisterAnewAfterAFailureButNotAgainAndAgain() {
    begin();
    sessions.connect(session(1, 1));
    rest();
    registry.ended = failed();
    sessions.disconnect(session(2, 2));
    registry.news();

    beat(HELD);
    assertThat(registry.news())
        .containsExactly("take lease 2", "register 1:1 under lease 2", "end lease 1");

    sessions.disconnect(session(2, 2));
    registry.news();
    beat(HELD);
    assertThat(registry.news()).as("rests").isEmpty();
    rest();
    beat(HELD);
    assertThat(registry.news()).startsWith("take lease 3");
    rest();
    beat(HELD);
    assertThat(registry.news()).as("no doubt any more").isEmpty();
    assertThat(losses).as("nothing was lost").hasValue(0);
  }

  @Test
  void shouldTryAgainWhenRegisteringFailed() {
    begin();
    sessions.connect(session(1, 1));
    rest();
    registry.registered = failed();
    beat(LOST);
    registry.news();

    rest();
    registry.registered = done();
    beat(HELD);

    assertThat(registry.news())
        .containsExactly("take lease 3", "register 1:1 under lease 3", "end lease 2");
  }

  @Test
  void shouldBeatOnWhileThereIsMoreAndOneAtATime() {
    begin();
    sessions.beat();
    CompletableFuture<Beat> first = registry.beat;
    registry.beat = new CompletableFuture<>();
    sessions.beat();
    assertThat(registry.beat.getNumberOfDependents()).isZero();

    first.complete(new Beat(true, true));
    assertThat(registry.beat.getNumberOfDependents()).isEqualTo(1);
    registry.beat.completeExceptionally(new IllegalStateException("away"));

    registry.beat = new CompletableFuture<>();
    sessions.beat();
    assertThat(registry.beat.getNumberOfDependents()).as("after a failure").isEqualTo(1);
  }

  @Test
  void shouldEndItsLeaseWhenClosed() {
    begin();
    sessions.connect(session(1, 1));
    registry.news();

    sessions.close(Duration.ofSeconds(60));
    sessions.close(Duration.ofSeconds(60));
    beat(LOST);

    assertThat(registry.news()).containsExactly("end lease 1");
  }
}
