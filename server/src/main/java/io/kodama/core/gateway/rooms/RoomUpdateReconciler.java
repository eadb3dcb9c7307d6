package io.kodama.core.gateway.rooms;

import io.kodama.core.delivery.RoomChange;
import io.kodama.core.gateway.coalesce.SentValues;
import io.kodama.core.gateway.ports.GatewayPorts;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.RoomUser;
import io.kodama.core.store.changes.MemberChangeStore;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.ChangeLogReader;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends the changes of room settings, data and roles whose hint was lost. An entry of the change
 * log waits one run for its hint. Thread-safe.
 */
public final class RoomUpdateReconciler {

  static final Job JOB = Job.delayed("room-updates", Duration.ofSeconds(1));

  private static final String UPDATES = "room_updates";
  private static final String DATA = "room_data";
  private static final String ROLES = "roles";

  private final RoomFeeds feeds;
  private final RoomChangeApplier changes;
  private final RoomStore rooms;
  private final MemberChangeStore members;
  private final ChangeLogReader log;
  private final SentValues<RoomId, List<?>> sentSettings = new SentValues<>();
  private final SentValues<RoomId, String> sentData = new SentValues<>();
  private final SentValues<RoomUser, Role> sentRoles = new SentValues<>();
  private List<RoomId> dueRooms = List.of();
  private Set<RoomId> dueData = Set.of();
  private List<RoomUser> dueRoles = List.of();

  public RoomUpdateReconciler(RoomFeeds feeds, RoomChangeApplier changes, GatewayPorts ports) {
    this.feeds = feeds;
    this.changes = changes;
    this.rooms = ports.rooms();
    this.members = ports.roomChanges().members();
    this.log = members.follow(List.of(UPDATES, DATA, ROLES));
  }

  public void start(JobRunner jobs, Duration interval) {
    log.skip();
    jobs.poll(JOB.withInterval(interval), log.changes(), this::run);
  }

  /** Applies a change and remembers its value. Does not block. */
  public synchronized CompletionStage<Void> apply(RoomChange change) {
    if (change instanceof RoomChange.Updated(Room room, var data)) {
      sentSettings.put(room.roomId(), settings(room));
      if (data != null) {
        sentData.put(room.roomId(), data);
      }
    } else if (change instanceof RoomChange.RoleChanged(RoomId room, UserId user, Role role)) {
      sentRoles.put(new RoomUser(room, user), role);
    }
    return changes.apply(change);
  }

  /** Returns whether another run is needed. {@code StateReloadQueue} covers a reset. */
  private boolean run() {
    sendMissing(
        dueRooms.stream().flatMap(room -> rooms.find(room).stream()).map(this::toChange).toList(),
        members.findStates(dueRoles));
    log.read(
        batch -> {
          dueData = servedRooms(batch.of(DATA)).collect(Collectors.toSet());
          dueRooms =
              Stream.concat(servedRooms(batch.of(UPDATES)), dueData.stream()).distinct().toList();
          dueRoles =
              batch
                  .of(ROLES)
                  .filter(this::isServed)
                  .map(MemberChangeStore::member)
                  .distinct()
                  .toList();
        });
    return !dueRooms.isEmpty() || !dueRoles.isEmpty();
  }

  private RoomChange.Updated toChange(Room room) {
    RoomId id = room.roomId();
    return new RoomChange.Updated(room, dueData.contains(id) ? rooms.findData(id) : null);
  }

  private Stream<RoomId> servedRooms(Stream<ChangeLogReader.Entry> entries) {
    return entries.filter(this::isServed).map(ChangeLogReader.Entry::room);
  }

  private boolean isServed(ChangeLogReader.Entry entry) {
    return feeds.find(entry.room()) != null;
  }

  private synchronized void sendMissing(
      List<RoomChange.Updated> updates, Map<RoomUser, MemberChangeStore.State> states) {
    for (RoomChange.Updated update : updates) {
      String data = update.data();
      if (!sentSettings.isLatest(update.roomId(), settings(update.room()))
          || (data != null && !sentData.isLatest(update.roomId(), data))) {
        apply(update);
      }
    }
    states.forEach(
        (member, state) -> {
          if (!sentRoles.isLatest(member, state.role())) {
            apply(new RoomChange.RoleChanged(member.roomId(), member.userId(), state.role()));
          }
        });
    sentSettings.endRun();
    sentData.endRun();
    sentRoles.endRun();
  }

  private static List<?> settings(Room room) {
    return List.of(
        room.type(),
        Optional.ofNullable(room.name()),
        room.archived(),
        room.slowModeSeconds(),
        room.topic(),
        room.postsFrom(),
        room.membersManage());
  }
}
