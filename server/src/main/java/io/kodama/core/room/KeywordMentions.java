package io.kodama.core.room;

import io.kodama.model.Message;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Writes the mentions that result from keywords. The messages themselves do not change. */
public record KeywordMentions(Database database) {

  private static final Sql LOCK = Sql.of("lock_mention_rooms");
  private static final Sql ADD = Sql.of("add_keyword_mentions");
  private static final Sql REMOVE = Sql.of("remove_keyword_mentions");

  /** Bounds the time for which rooms are locked. */
  private static final int BATCH_SIZE = 200;

  /**
   * A user's keyword in a message.
   *
   * @param isPresent false if an edit has removed the keyword
   */
  public record Match(Message message, UserId user, boolean isEdit, boolean isPresent) {

    private boolean namesUser() {
      return message.mentions().stream().anyMatch(mention -> user.equals(mention.userId()));
    }
  }

  /** Idempotent. The changes are durable once the caller has committed another write. */
  public void apply(List<Match> matches) {
    for (int from = 0; from < matches.size(); from += BATCH_SIZE) {
      List<Match> batch = matches.subList(from, Math.min(matches.size(), from + BATCH_SIZE));
      database.transact("store keyword mentions", connection -> apply(connection, batch));
    }
  }

  private static int apply(Connection connection, List<Match> matches) throws SQLException {
    LOCK.on(connection).setLongs("room_ids", matches, m -> m.message().roomId().value()).run();
    List<Match> added = matches.stream().filter(Match::isPresent).toList();
    List<Match> removed = matches.stream().filter(match -> !match.isPresent()).toList();
    if (!removed.isEmpty()) {
      bind(REMOVE.on(connection), removed).setFlags("named", removed, Match::namesUser).update();
    }
    return bind(ADD.on(connection), added)
        .setLongs("message_ids", added, m -> m.message().messageId().value())
        .setLongs("author_ids", added, m -> m.message().writer().value())
        .setTimes("times", added, m -> m.message().timestamp())
        .setLongs("revs", added, m -> m.isEdit() ? m.message().revision().rev() : null)
        .update();
  }

  private static Query bind(Query query, List<Match> matches) {
    return query
        .setLongs("room_ids", matches, m -> m.message().roomId().value())
        .setLongs("seqs", matches, m -> m.message().seq())
        .setLongs("user_ids", matches, m -> m.user().value());
  }
}
