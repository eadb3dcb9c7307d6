package io.kodama.feature.notifications.keywords;

import io.kodama.core.room.KeywordMentions;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import io.kodama.model.summary.MessageSummary;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Finds the members whose keywords occur in messages. One index holds the keywords of all users.
 * The database decides whose they are, so a removed keyword can stay in the index. Not thread-safe;
 * blocks.
 */
final class KeywordMatcher {

  private static final Sql HAS_KEYWORDS = Sql.of("has_keywords");
  private static final Sql LIST_CHANGED = Sql.of("list_changed_keywords");
  private static final Sql FIND_RECIPIENTS = Sql.of("find_keyword_recipients");
  private static final int PAGE_SIZE = 500;

  /** The index is rebuilt after this many changes, which drops the removed keywords. */
  private static final int MAX_CHANGES = 1_000;

  private record UserKeywords(long rev, List<String> keywords) {}

  /** A keyword in the candidate with this ordinal. */
  private record Occurrence(long number, String keyword) {}

  private final Database database;
  private KeywordIndex index = new KeywordIndex();
  private long rev;
  private int changes;

  KeywordMatcher(Database database) {
    this.database = database;
  }

  static boolean hasKeywords(Database database) {
    return database.query(HAS_KEYWORDS).exists();
  }

  /** Loads the keywords that have changed since the last call. */
  void refresh() {
    if (changes > MAX_CHANGES) {
      index = new KeywordIndex();
      rev = 0;
      changes = 0;
    }
    boolean isRebuild = rev == 0;
    List<UserKeywords> page;
    do {
      page =
          database
              .query(LIST_CHANGED)
              .set("after", rev)
              .set("limit", PAGE_SIZE)
              .all(
                  row ->
                      new UserKeywords(
                          row.getLong(1), List.of((String[]) row.getArray(2).getArray())));
      for (UserKeywords user : page) {
        user.keywords().forEach(index::add);
        rev = user.rev();
      }
      changes += isRebuild ? 0 : page.size();
    } while (page.size() == PAGE_SIZE);
  }

  /**
   * Returns the mentions to add or remove. Runs no statement for new messages without a keyword.
   */
  List<KeywordMentions.Match> match(List<Message> messages, boolean isEdit) {
    List<Message> candidates = new ArrayList<>();
    List<Occurrence> occurrences = new ArrayList<>();
    for (Message message : messages) {
      Set<String> found = index.findIn(MessageSummary.textsOf(message));
      if (!found.isEmpty() || isEdit) {
        candidates.add(message);
        found.forEach(keyword -> occurrences.add(new Occurrence(candidates.size(), keyword)));
      }
    }
    if (candidates.isEmpty()) {
      return List.of();
    }
    return database
        .query(FIND_RECIPIENTS)
        .setLongs("numbers", occurrences, Occurrence::number)
        .setTexts("keywords", occurrences, Occurrence::keyword)
        .setLongs("room_ids", candidates, m -> m.roomId().value())
        .setLongs("seqs", candidates, Message::seq)
        .setLongs("author_ids", candidates, m -> m.writer().value())
        .setUuids("client_ids", candidates, Message::clientId)
        .setTimes(
            "times",
            candidates,
            m -> Objects.requireNonNullElse(m.revision().editedAt(), m.timestamp()))
        .set("is_edit", isEdit)
        .all(
            row ->
                new KeywordMentions.Match(
                    candidates.get(row.getInt(1) - 1),
                    new UserId(row.getLong(2)),
                    isEdit,
                    row.getBoolean(3)));
  }
}
