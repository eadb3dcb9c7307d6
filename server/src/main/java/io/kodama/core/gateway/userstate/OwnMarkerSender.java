package io.kodama.core.gateway.userstate;

import io.kodama.core.gateway.coalesce.SentValues;
import io.kodama.core.gateway.ports.ConnectionIndex;
import io.kodama.core.gateway.ports.GatewayPorts;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.RoomUser;
import io.kodama.core.store.changes.MemberChangeStore;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.ChangeLogReader;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends a user's read markers to that user's own connections: at once after a hint, and otherwise
 * from the change log. An entry of the log waits one run for its hint. Thread-safe.
 */
public final class OwnMarkerSender {

  static final Job JOB = Job.delayed("read-marker-reconciliation", Duration.ofSeconds(1));

  private static final String READ = "read";
  private static final String UNREAD = "unread";

  private final ConnectionIndex<? extends UserConnection> connections;
  private final RoomStore rooms;
  private final MemberChangeStore members;
  private final ChangeLogReader log;
  private final Runnable onReset;
  private final SentValues<RoomUser, Long> sent = new SentValues<>();

  /**
   * A {@code read} frame never moves a client's marker back, so it cannot replace an {@code unread}
   * frame.
   */
  private final SentValues<RoomUser, Long> sentUnread = new SentValues<>();

  private volatile boolean isLogged;
  private List<ChangeLogReader.Entry> due = List.of();

  public OwnMarkerSender(
      ConnectionIndex<? extends UserConnection> connections, GatewayPorts ports, Runnable onReset) {
    this.onReset = onReset;
    this.connections = connections;
    this.rooms = ports.rooms();
    this.members = ports.roomChanges().members();
    this.log = members.follow(List.of(READ, UNREAD));
  }

  public void start(JobRunner jobs, Duration interval) {
    isLogged = members.logsPrivateState();
    log.skip();
    jobs.poll(JOB.withInterval(interval), log.changes(), this::run);
  }

  /** Does not block. */
  public synchronized void sendRead(RoomId room, UserId user, long seq) {
    if (isConnected(user)) {
      remember(sent, room, user, seq);
      connections.sendToMember(room, user, _ -> true, ServerFrames.read(room, user, seq));
    }
  }

  /** Does not block. */
  public synchronized void sendUnread(RoomId room, UserId user, long readSeq, long unread) {
    if (isConnected(user)) {
      remember(sent, room, user, readSeq);
      remember(sentUnread, room, user, readSeq);
      connections.sendToMember(
          room, user, UserConnection::wantsChanges, ServerFrames.unread(room, readSeq, unread));
    }
  }

  private void remember(SentValues<RoomUser, Long> values, RoomId room, UserId user, long seq) {
    if (isLogged) {
      values.put(new RoomUser(room, user), seq);
    }
  }

  private boolean isConnected(UserId user) {
    return !connections.ofUser(user).isEmpty();
  }

  /** Returns whether another run is needed. */
  private boolean run() {
    Set<RoomUser> lostUnread = findUnsent(UNREAD, sentUnread);
    Set<RoomUser> movedBack = findUnsent(UNREAD, sent);
    Set<RoomUser> advanced = findUnsent(READ, sent);
    members
        .findStates(Stream.concat(advanced.stream(), movedBack.stream()).distinct().toList())
        .forEach(
            (member, state) -> {
              if (isLatest(sent, member, state.readSeq())) {
                return;
              }
              if (advanced.contains(member)) {
                sendRead(member.roomId(), member.userId(), state.readSeq());
              }
              if (movedBack.contains(member)) {
                lostUnread.add(member);
              }
            });
    lostUnread.forEach(this::sendStoredUnread);
    log.read(
        batch -> {
          due = batch.entries().stream().filter(entry -> isConnected(entry.user())).toList();
          if (batch.isReset()) {
            onReset.run();
          }
        });
    synchronized (this) {
      sent.endRun();
      sentUnread.endRun();
    }
    return !due.isEmpty();
  }

  private Set<RoomUser> findUnsent(String topic, SentValues<RoomUser, Long> values) {
    return due.stream()
        .filter(
            entry ->
                entry.topic().equals(topic)
                    && !isLatest(values, MemberChangeStore.member(entry), entry.value()))
        .map(MemberChangeStore::member)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private synchronized boolean isLatest(
      SentValues<RoomUser, Long> values, RoomUser member, long seq) {
    return values.isLatest(member, seq);
  }

  private void sendStoredUnread(RoomUser member) {
    rooms
        .findMembership(member.roomId(), member.userId())
        .map(rooms::countUnread)
        .ifPresent(
            count ->
                sendUnread(
                    member.roomId(),
                    member.userId(),
                    count.membership().readSeq(),
                    count.unread()));
  }
}
