package io.kodama.core.store.postgres;

import io.kodama.model.Message;
import io.kodama.model.ThreadSummary;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Updates the summaries of the threads in which a {@link ChangeBatch} deletes replies. */
final class DeletedReplies {

  private static final Sql LIST_NEWEST_REPLIES = Sql.of("list_newest_replies");

  /** The number of newest replies that are scanned for recent authors. */
  private static final int MAX_SCANNED_REPLIES = 200;

  /** This many replies usually have enough different authors. */
  private static final int FIRST_SCANNED_REPLIES = 20;

  private record Reply(long seq, UserId user, Instant at) {}

  private final Map<MessageRowKey, Set<Long>> byThread = new HashMap<>();

  void add(Message root, Message reply) {
    byThread.computeIfAbsent(MessageRowKey.of(root), _ -> new HashSet<>()).add(reply.seq());
  }

  /** Recomputes the latest reply and recent authors if the message's thread has lost replies. */
  Message withRefreshedSummary(Connection connection, Message message) throws SQLException {
    MessageRowKey thread = MessageRowKey.of(message);
    Set<Long> deleted = byThread.get(thread);
    ThreadSummary replies = message.revision().replies();
    return deleted == null || replies == null
        ? message
        : message.withReplies(summarize(connection, thread, deleted, replies.count()));
  }

  /**
   * Returns a thread's summary from its newest replies.
   *
   * @param except the replies that this transaction deletes
   * @param count the number of remaining replies
   */
  private static ThreadSummary summarize(
      Connection connection, MessageRowKey thread, Set<Long> except, long count)
      throws SQLException {
    List<Reply> newest = listNewest(connection, thread, except, FIRST_SCANNED_REPLIES);
    if (count > newest.size() && authorsOf(newest).size() < ThreadSummary.MAX_LISTED_USERS) {
      newest = listNewest(connection, thread, except, MAX_SCANNED_REPLIES);
    }
    return new ThreadSummary(
        count, newest.getFirst().seq(), newest.getFirst().at(), authorsOf(newest));
  }

  private static List<UserId> authorsOf(List<Reply> replies) {
    return replies.stream()
        .map(Reply::user)
        .distinct()
        .limit(ThreadSummary.MAX_LISTED_USERS)
        .toList();
  }

  private static List<Reply> listNewest(
      Connection connection, MessageRowKey thread, Set<Long> except, int limit)
      throws SQLException {
    return LIST_NEWEST_REPLIES
        .on(connection)
        .set("room_id", thread.room())
        .set("thread_seq", thread.seq())
        .setLongs("except", except, seq -> seq)
        .set("limit", limit)
        .all(
            row ->
                new Reply(row.getLong(1), new UserId(row.getLong(2)), SqlValues.instant(row, 3)));
  }
}
