package io.kodama.feature.calls;

import io.kodama.core.call.Call;
import io.kodama.feature.notifications.store.CallPushStore;
import io.kodama.feature.notifications.store.CallPushStore.StopReason;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Changes the call of one room and queues its pushes. A lock serializes the transactions of a room,
 * so concurrent starts give one call, and a join never enters a call that is full or has ended.
 * Bound to one connection.
 */
final class CallTransaction {

  /** Bounds the {@code call} frame of an external meeting. */
  private static final int MAX_MEETING_PARTICIPANTS = 1_000;

  private static final Sql LOCK = Sql.of("lock_room_call");
  private static final Sql FIND_CALLER = Sql.of("find_caller");
  private static final Sql INSERT = Sql.of("insert_call");
  private static final Sql PUT_PARTICIPANT = Sql.of("put_participant");
  private static final Sql RECORD_ANSWER = Sql.of("record_answer");
  private static final Sql RECORD_DECLINE = Sql.of("record_decline");
  private static final Sql REMOVE_PARTICIPANTS = Sql.of("remove_participants");
  private static final Sql STOP_RINGING = Sql.of("stop_ringing");
  private static final Sql INCREMENT_VERSION = Sql.of("increment_version");
  private static final Sql END = Sql.of("end_call");

  /** The membership of a user who joins. */
  private record Member(Instant since, boolean inChannel) {}

  private final Connection connection;
  private final RoomId room;
  private final Instant now;
  private final List<Call> versions = new ArrayList<>();
  private final List<CallEvent> events = new ArrayList<>();
  private @Nullable Call current;

  /** Locks the room's call until the connection commits. */
  CallTransaction(Connection connection, RoomId room, Instant now) throws SQLException {
    this.connection = connection;
    this.room = room;
    this.now = now;
    LOCK.on(connection).set("room_id", room).run();
    current = CallStore.listCalls(connection, room).stream().findAny().orElse(null);
  }

  Optional<Call> current() {
    return Optional.ofNullable(current);
  }

  /** Returns the versions that this transaction has created, in order. */
  List<Call> versions() {
    return versions;
  }

  List<CallEvent> events() {
    return events;
  }

  /**
   * Removes participants who may no longer take part, and stops ringing that is no longer due.
   *
   * @param expire whether to also remove participants who have not reconnected in time
   */
  void removeOutdated(boolean expire) throws SQLException {
    Call call = current;
    if (call == null) {
      return;
    }
    for (CallStore.Outdated outdated : CallStore.listOutdated(connection, room)) {
      List<String> sessions = new ArrayList<>(outdated.unauthorized());
      if (expire) {
        sessions.addAll(outdated.disconnected());
        outdated.disconnected().forEach(_ -> events.add(CallEvent.TIMED_OUT));
      }
      stopRinging(call, outdated.silenced(), StopReason.MISSED);
      Instant lastSeen = removeParticipants(call, sessions);
      saveVersion(call, lastSeen);
    }
  }

  Join.Result join(Join join, int maxParticipants, LongSupplier ids) throws SQLException {
    Member member =
        FIND_CALLER
            .on(connection)
            .set("room_id", room)
            .set("user_id", join.user())
            .one(row -> new Member(SqlValues.instant(row, 1), row.getBoolean(2)))
            .orElse(null);
    if (member == null) {
      return Join.Rejection.NOT_MEMBER;
    }
    Call call = current;
    if (join.callId() != null && (call == null || call.id() != join.callId())) {
      return Join.Rejection.NO_SUCH_CALL;
    }
    if (call == null) {
      Optional<Join.Forbidden> forbidden = join.tryStart();
      if (forbidden.isPresent()) {
        return forbidden.get();
      }
      call = start(ids.getAsLong(), join, member.inChannel());
    }
    boolean admitted =
        on(PUT_PARTICIPANT, call)
            .set("user_id", join.user())
            .set("device_id", join.device().value())
            .set("session_id", join.sessionId())
            .set("member_since", member.since())
            .set("limit", call.meetingUrl() == null ? maxParticipants : MAX_MEETING_PARTICIPANTS)
            .updateAny();
    if (!admitted) {
      events.add(CallEvent.FULL);
      return Join.Rejection.FULL;
    }
    on(RECORD_ANSWER, call).set("user_id", join.user()).update();
    stopRinging(call, List.of(join.user()), StopReason.ANSWERED);
    saveVersion(call, null);
    return new Join.Joined(current().orElseThrow());
  }

  /** Removes the participant, if present, and returns the remaining call. */
  Optional<Call> leave(Call.Participant participant) throws SQLException {
    Call call = current;
    if (call != null && call.participants().contains(participant)) {
      removeParticipants(call, List.of(participant.sessionId()));
      saveVersion(call, null);
    }
    return current();
  }

  /**
   * Stops the ringing on a user's devices and returns the call.
   *
   * @param callId null for any call
   */
  Optional<Call> decline(UserId user, @Nullable Long callId) throws SQLException {
    Call call = current;
    if (call != null && (callId == null || call.id() == callId)) {
      on(RECORD_DECLINE, call).set("user_id", user).update();
      stopRinging(call, List.of(user), StopReason.DECLINED);
      saveVersion(call, null);
    }
    return current();
  }

  /** Returns version 0 of a new call, which has no participants yet. */
  private Call start(long id, Join join, boolean inChannel) throws SQLException {
    List<UserId> ringing =
        inChannel ? List.of() : CallPushStore.listRingable(connection, room, join.user(), now);
    INSERT
        .on(connection)
        .set("call_id", id)
        .set("room_id", room)
        .set("user_id", join.user())
        .setLongs("ringing_ids", ringing, UserId::value)
        .set("meeting_url", join.meetingUrl())
        .set("active", inChannel)
        .update();
    CallPushStore.ring(connection, id, room, join.user(), ringing, now);
    events.add(CallEvent.STARTED);
    return read();
  }

  private void stopRinging(Call call, List<UserId> users, StopReason reason) throws SQLException {
    List<UserId> stopped = users.stream().filter(call.ringing()::contains).toList();
    if (stopped.isEmpty()) {
      return;
    }
    on(STOP_RINGING, call).setLongs("user_ids", stopped, UserId::value).update();
    if (stopped.size() == call.ringing().size()) {
      CallPushStore.stop(connection, call.id(), null, reason, now);
    } else {
      for (UserId user : stopped) {
        CallPushStore.stop(connection, call.id(), user, reason, now);
      }
    }
  }

  /** Returns when the last of these sessions was connected, or null if there are none. */
  private @Nullable Instant removeParticipants(Call call, List<String> sessions)
      throws SQLException {
    return on(REMOVE_PARTICIPANTS, call)
        .setTexts("session_ids", sessions, id -> id)
        .single(row -> Optional.ofNullable(SqlValues.instantOrNull(row, 1)))
        .orElse(null);
  }

  /**
   * Creates the next version if the call has changed. A call without participants ends.
   *
   * @param endedAt the end of the call's duration in that case; null for now
   */
  private void saveVersion(Call before, @Nullable Instant endedAt) throws SQLException {
    Call after = read();
    if (after.participants().isEmpty()) {
      boolean missed = on(END, before).set("ended_at", endedAt).single(row -> row.getBoolean(1));
      CallPushStore.stopAll(connection, before.id(), now);
      events.add(missed ? CallEvent.MISSED : CallEvent.COMPLETED);
      versions.add(before.ended());
      current = null;
    } else if (!after.equals(before)) {
      on(INCREMENT_VERSION, before).update();
      current = read();
      versions.add(current);
    }
  }

  private Call read() throws SQLException {
    return CallStore.listCalls(connection, room).getFirst();
  }

  private Query on(Sql sql, Call call) {
    return sql.on(connection).set("call_id", call.id());
  }
}
