package io.kodama.feature.users;

import io.kodama.core.feature.Feature;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.ParticipationErasure;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Repeats the erasure of each deleted user once. This removes what concurrent requests stored, and
 * what a server of an earlier release left.
 */
public record ErasureFollowUp(
    ChatDatabase database, List<Feature> features, ItemGuard guard, InstantSource clock) {

  public static final Job JOB =
      Job.of("user-erasure", Duration.ofMinutes(1), Job.Option.LONG_RUNNING)
          .skipping(TextKey.SKIPPED_ERASURE);

  private static final Sql LEASE_ERASURE = Sql.of("lease_erasure");
  private static final Sql FIND_HOLD = Sql.of("find_hold");
  private static final Sql FINISH_ERASURE = Sql.of("finish_erasure");

  /** Handles one user. Returns false if none was due. */
  public boolean runBatch() {
    Optional<UserId> due = database.write(LEASE_ERASURE).one(row -> new UserId(row.getLong(1)));
    guard.forEach(due.stream().toList(), user -> "user " + user, this::erase);
    return due.isPresent();
  }

  private void erase(UserId user) {
    database.transact(
        "repeat the erasure of user " + user,
        connection -> {
          UserErasure.anonymize(connection, user, UserErasure.statementsOf(features));
          return true;
        });
    boolean isComplete = true;
    for (RoomId room : new UserErasure(database).listAllRooms(user)) {
      ParticipationErasure erasure =
          new ParticipationErasure(database, room, user, clock.instant());
      if (database.query(FIND_HOLD).set("room_id", room).exists()) {
        // After an erasure by an earlier release, the poll has the only record of the vote.
        isComplete &= erasure.listPolls().isEmpty();
      } else {
        erasure.eraseVoter();
      }
    }
    if (isComplete) {
      database.write(FINISH_ERASURE).set("user_id", user).update();
    }
  }
}
