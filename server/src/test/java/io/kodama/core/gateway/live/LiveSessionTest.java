package io.kodama.core.gateway.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.gateway.socket.BufferGrowth;
import io.kodama.core.gateway.socket.SocketWriter;
import io.kodama.core.live.LiveConfig;
import io.kodama.core.live.memory.MemoryLiveEventBus;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.LiveEventAccess;
import io.kodama.model.EventPublishers;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.config.Rate;
import io.netty.channel.embedded.EmbeddedChannel;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Checks overlapping permission queries for a channel of which the user is not a member. */
class LiveSessionTest {
  private static final ClientFrame.Watch WATCH = new ClientFrame.Watch(List.of("7"));
  private static final Rate RATE = Rate.perDay(1_000, 1_000);

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final List<Runnable> queries = new ArrayList<>();
  private final List<ErrorCode> errors = new ArrayList<>();
  private Optional<LiveEventAccess> access = Optional.empty();
  private final RoomStore store =
      (RoomStore)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {RoomStore.class},
              (_, _, _) -> List.of(access));

  @AutoClose
  private final MemoryLiveEventBus bus = new MemoryLiveEventBus(10, 4096, System::nanoTime);

  private final LiveEventService service =
      new LiveEventService(
          bus,
          store,
          new LiveConfig(10, RATE, RATE, 4096, 10, 4096, 4096, RATE),
          InstantSource.system(),
          queries::add,
          _ -> {});

  private final LiveSession session =
      service.openSession(
          new NonMember(
              channel,
              new SocketWriter(channel, new BufferGrowth(Long.MAX_VALUE, () -> {})),
              new UserId(1),
              "here:1",
              true,
              errors),
          IdleLiveConnection::lastWriteNanos);

  @Test
  void shouldIgnorePermissionThatWasReadBeforeItWasRevoked() {
    session.watch(WATCH);
    session.recheckChannels();

    completeQuery(true);
    completeQuery(false);

    assertThat(errors).containsExactly(ErrorCode.NOT_FOUND);
  }

  @Test
  void shouldRejectWatchThatOverlapsWithRecheck() {
    session.watch(WATCH);
    completeQuery(true);
    session.recheckChannels();
    session.watch(WATCH);

    completeQuery(false);
    completeQuery(false);

    assertThat(errors).containsExactly(ErrorCode.NOT_FOUND);
  }

  @Test
  void shouldRejectAWatchWhileTooManyChecksOfItsUserAreRunning() {
    for (int i = 0; i < 41; i++) {
      session.watch(WATCH);
    }
    assertThat(errors).containsExactly(ErrorCode.BUSY);

    completeQuery(true);
    session.watch(WATCH);
    assertThat(errors).hasSize(1);
    assertThat(queries).hasSize(40);
  }

  private void completeQuery(boolean visible) {
    access =
        visible
            ? Optional.of(
                new LiveEventAccess(RoomType.CHANNEL, false, EventPublishers.MEMBERS, null, false))
            : Optional.empty();
    queries.removeFirst().run();
    channel.runPendingTasks();
  }

  private record NonMember(
      EmbeddedChannel channel,
      SocketWriter writer,
      UserId userId,
      String sessionId,
      boolean isIdle,
      List<ErrorCode> errors)
      implements LiveConnection {
    @Override
    public void flushSoon() {}

    @Override
    public boolean isMember(RoomId roomId) {
      return false;
    }

    @Override
    public void reject(
        ClientFrame.Live frame,
        String about,
        ErrorCode code,
        String message,
        @Nullable Duration retryAfter) {
      errors.add(code);
    }
  }
}
