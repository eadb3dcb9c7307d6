package io.kodama.feature.notifications.store;

import io.kodama.core.store.Range;
import io.kodama.feature.notifications.store.PendingNotificationStore.Edits;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.Map;

/** Finds streamed answers whose placeholder was skipped and whose final text is now stored. */
public record EndedStreams(Database database) {

  private static final Sql LIST_ENDED = Sql.of("list_ended_streams");

  /** Returns a range of one message for each stream that these changes ended, newest first. */
  public Map<RoomId, List<Range>> among(List<Edits> edits) {
    if (edits.isEmpty()) {
      return Map.of();
    }
    return database
        .query(LIST_ENDED)
        .setLongs("room_ids", edits, e -> e.roomId().value())
        .setLongs("decided_seqs", edits, Edits::processedSeq)
        .setLongs("after_revs", edits, Edits::afterRev)
        .setLongs("to_revs", edits, Edits::toRev)
        .groupBy(
            row -> new RoomId(row.getLong(1)),
            row -> new Range(new RoomId(row.getLong(1)), row.getLong(2) - 1, row.getLong(2)));
  }
}
