package io.kodama.core.store.postgres;

import io.kodama.core.store.MessageChangeRules;
import io.kodama.core.store.MessageChangeRules.StoredResponse;
import io.kodama.core.store.MessageChangeRules.Verdict;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.model.ImportedState;
import io.kodama.model.ImportedState.UserReaction;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.Revision;
import io.kodama.model.ThreadSummary;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The details of the imported messages of a {@link MessageDetailBatch}. Imported history is never
 * unread, so each row is inserted once, in its final state, and without the triggers that would
 * derive mentions and unread replies row by row. Single use.
 */
final class ImportedDetailBatch {

  /**
   * A thread with this many replies has at most 16 followers. It needs neither {@code
   * large_threads} nor {@code reply_blocks}, which only the triggers write.
   */
  private static final int MAX_SHORT_THREAD_REPLIES = 15;

  private static final Sql WRITE =
      Sql.combine(
          Sql.of("begin_imported_details"),
          MessageDetailRow.INSERT,
          Sql.of("insert_imported_mentions"),
          Sql.of("insert_imported_reactions"),
          Sql.of("insert_imported_followers"),
          Sql.of("end_imported_details"));

  private record MentionRow(Message message, long userId) {}

  private record ReactionRow(MessageRowKey position, UserReaction reaction, long rev) {}

  private record FollowerRow(MessageRowKey thread, UserId user, ThreadSummary replies) {}

  private final Map<MessageRowKey, MessageDetailRow> rows = new LinkedHashMap<>();
  private final Map<MessageRowKey, Message> roots = new HashMap<>();
  private final Map<MessageRowKey, ThreadSummary> shortThreads = new HashMap<>();
  private final List<ReactionRow> reactions = new ArrayList<>(0);
  private final List<FollowerRow> followers = new ArrayList<>(0);

  /**
   * Returns the message with the mentions, quote and edit time of its source. Unlike a new message,
   * it can quote a deleted one.
   */
  static Message restore(Message message, @Nullable Long quoteSeq, ImportedState state) {
    Placement resolved = message.placement();
    boolean keepsMentions =
        !state.areMentionsExact() && state.mentions().size() < message.mentions().size();
    return message
        .with(
            new Placement(quoteSeq, resolved.threadSeq(), resolved.inRoom(), resolved.quiet()),
            keepsMentions ? message.mentions() : state.mentions())
        .with(new Revision(0, state.editedAt(), null, List.of(), null));
  }

  /**
   * Returns the message with its reactions, and with a revision for its edit and each reaction.
   *
   * @param nextRev allocates a revision of the room
   */
  Message applyChanges(Message message, ImportedState state, LongSupplier nextRev) {
    Message current = state.editedAt() == null ? message : message.withRev(nextRev.getAsLong());
    for (UserReaction reaction : new LinkedHashSet<>(state.reactions())) {
      ChangeRequest request =
          new ChangeRequest(
              message.roomId(),
              message.seq(),
              reaction.user(),
              new Change.React(reaction.reaction(), true),
              false,
              Instant.EPOCH,
              message.timestamp());
      if (MessageChangeRules.evaluate(current, request, List.of(), false, StoredResponse.NONE, 0)
          instanceof Verdict.Changed(Message next)) {
        current = next.withRev(nextRev.getAsLong());
        reactions.add(
            new ReactionRow(MessageRowKey.of(message), reaction, current.revision().rev()));
      }
    }
    return current;
  }

  void add(MessageDetailRow row) {
    rows.put(MessageRowKey.of(row.message()), row);
  }

  /** Records a message that later messages of the batch may reply to. */
  void addRoot(Message message) {
    roots.put(MessageRowKey.of(message), message);
  }

  /** Returns the messages that have details. */
  Set<MessageRowKey> positions() {
    return rows.keySet();
  }

  /** Takes over a thread, and returns true, if it is short and starts in this batch. */
  boolean takeThread(MessageRowKey thread, ThreadSummary replies, long rev) {
    Message root = roots.get(thread);
    if (root == null || replies.count() > MAX_SHORT_THREAD_REPLIES) {
      return false;
    }
    MessageDetailRow row = rows.getOrDefault(thread, new MessageDetailRow(root, null, null));
    add(
        new MessageDetailRow(
            root.withReplies(replies).withRev(rev), row.skipped(), row.shownSeq()));
    shortThreads.put(thread, replies);
    return true;
  }

  /** Takes over a follower, and returns true, if {@link #takeThread} has taken the thread. */
  boolean takeFollower(MessageRowKey thread, UserId user) {
    ThreadSummary replies = shortThreads.get(thread);
    return replies != null && followers.add(new FollowerRow(thread, user, replies));
  }

  void write(Connection connection) throws SQLException {
    Query statement = WRITE.on(connection);
    MessageDetailRow.bind(statement, rows.values());
    bindMentions(statement);
    statement
        .setLongs("reacted_rooms", reactions, row -> row.position().room().value())
        .setLongs("reacted_seqs", reactions, row -> row.position().seq())
        .setLongs("reacting_users", reactions, row -> row.reaction().user().value())
        .setTexts("reactions", reactions, row -> row.reaction().reaction())
        .setLongs("reacted_revs", reactions, ReactionRow::rev)
        .setLongs("followers", followers, row -> row.user().value())
        .setLongs("followed_rooms", followers, row -> row.thread().room().value())
        .setLongs("followed_threads", followers, row -> row.thread().seq())
        .setLongs("read_seqs", followers, row -> row.replies().lastSeq())
        .setLongs("reply_times", followers, row -> row.replies().lastAt().toEpochMilli())
        .run();
  }

  private void bindMentions(Query statement) {
    List<MentionRow> mentions = new ArrayList<>();
    for (MessageDetailRow row : rows.values()) {
      for (Mention mention : row.message().mentions()) {
        UserId user = mention.userId();
        mentions.add(new MentionRow(row.message(), user == null ? 0 : user.value()));
      }
    }
    statement
        .setLongs("mention_rooms", mentions, row -> row.message().roomId().value())
        .setLongs("mention_seqs", mentions, row -> row.message().seq())
        .setLongs("mentioned_users", mentions, MentionRow::userId)
        .setLongs("mention_messages", mentions, row -> row.message().messageId().value())
        .setLongs("mention_authors", mentions, row -> row.message().writer().value())
        .setTimes("mention_times", mentions, row -> writtenAt(row.message()));
  }

  /** The mentions of a shared note date from its last editor. */
  private static Instant writtenAt(Message message) {
    var note = message.extras().note();
    return note == null || note.editor() == null
        ? message.timestamp()
        : Objects.requireNonNullElse(message.revision().editedAt(), message.timestamp());
  }
}
