package io.kodama.feature.calls;

import io.kodama.core.call.Call;
import io.kodama.core.call.CallBus;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Commits changes to calls and publishes them to the gateways. Each operation first applies the
 * changes that are due, so that it never sees a participant who was removed from the room.
 * Thread-safe and blocking.
 */
record CallService(
    Database database,
    CallBus bus,
    int maxParticipants,
    LongSupplier ids,
    InstantSource clock,
    Metrics metrics) {

  private static final Meter.Counters EVENTS =
      new Meter.Counters(
          "kodama.call.events",
          "Calls that started, were completed or were missed; joins rejected because the call was full; and participants who timed out after losing their connection",
          "event",
          CallEvent.class);

  private interface Operation<T> {
    T apply(CallTransaction transaction) throws SQLException;
  }

  private record Commit<T>(T result, List<Call> versions, List<CallEvent> events) {}

  CallService {
    metrics.register(EVENTS);
  }

  Optional<Call> find(RoomId room) {
    return apply(room, CallTransaction::current);
  }

  Join.Result join(RoomId room, Join join) {
    return apply(room, transaction -> transaction.join(join, maxParticipants, ids));
  }

  /** Returns the remaining call, or empty if it has ended. */
  Optional<Call> leave(RoomId room, Call.Participant participant) {
    return apply(room, transaction -> transaction.leave(participant));
  }

  void decline(RoomId room, UserId user, @Nullable Long callId) {
    apply(room, transaction -> transaction.decline(user, callId));
  }

  /** Runs {@link CallTransaction#removeOutdated}, and does not wait for the gateways. */
  void removeOutdated(RoomId room, boolean expire) {
    commit(room, expire, CallTransaction::current).versions().forEach(bus::publish);
  }

  /** Waits for the gateways, so that they apply the change to the client's next signal. */
  private <T> T apply(RoomId room, Operation<T> operation) {
    Commit<T> commit = commit(room, false, operation);
    commit.versions().forEach(call -> bus.publish(call).toCompletableFuture().join());
    return commit.result();
  }

  private <T> Commit<T> commit(RoomId room, boolean expire, Operation<T> operation) {
    Commit<T> commit =
        database.transact(
            "change a call",
            connection -> {
              CallTransaction transaction = new CallTransaction(connection, room, clock.instant());
              transaction.removeOutdated(expire);
              T result = operation.apply(transaction);
              return new Commit<>(result, transaction.versions(), transaction.events());
            });
    commit.events().forEach(metrics::increment);
    return commit;
  }
}
