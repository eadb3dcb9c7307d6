package io.kodama.feature.notifications.email;

import io.kodama.core.store.Range;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.feature.notifications.store.RequestNotice;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.jobs.Backlog;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * References to the messages that may have to be emailed. Entries expire after a week. Several
 * processes may use the queue at once.
 */
record MissedMessageQueue(ChatDatabase database) {
  private static final Duration EXPIRY = Duration.ofDays(7);

  /** The number of entries in one email, and that pruning keeps per user. */
  static final int MAX_ENTRIES = 500;

  private static final Sql GET_BACKLOG = Sql.of("get_backlog");
  private static final Sql LOCK = Sql.of("lock_missed_scan");
  private static final Sql SCAN = Sql.of("scan_missed_messages");
  private static final Sql PRUNE = Sql.of("prune_missed_messages");
  private static final Sql LEASE = Sql.of("lease_email_recipient");
  private static final Sql LIST = Sql.of("list_missed_messages");
  private static final Sql FILTER = Sql.of("filter_missed_messages");
  private static final Sql FILTER_PAUSED = Sql.of("filter_paused_series");
  private static final Sql RELEASE = Sql.of("release_email_recipient");

  record RecipientLease(UserId user, String unsubscribeToken, Instant until) {}

  /**
   * @param notice null unless the entry is about the request of one message, or a paused series
   */
  record Entry(
      long id,
      Range range,
      Instant notBefore,
      Instant dueAt,
      @Nullable String roomName,
      @Nullable RequestNotice notice) {}

  record MissedMessage(Entry entry, Message message) {
    Instant writtenAt() {
      return Objects.requireNonNullElse(message.revision().editedAt(), message.timestamp());
    }

    MissedMessage editedBy(@Nullable Long editor) {
      return editor == null ? this : new MissedMessage(entry, message.asEditBy(new UserId(editor)));
    }

    /**
     * Replaces the metadata with the whole message, and keeps the user that it is attributed to.
     */
    MissedMessage with(Message whole) {
      return new MissedMessage(entry, whole.asEditBy(message.userId()));
    }

    /** Returns the thread if the room does not show the message. */
    @Nullable Long threadSeq() {
      return message.placement().isShownInRoom() ? null : message.placement().threadSeq();
    }
  }

  /** Queues the messages that are new since the last scan, unless another process is scanning. */
  void scan(Instant notBefore, Instant now, Instant dueAt) {
    database.transact(
        "scan for missed messages",
        connection -> {
          if (!LOCK.on(connection).single(row -> row.getBoolean(1))) {
            return 0;
          }
          return SCAN.on(connection)
              .set("not_before", notBefore)
              .set("now", now)
              .set("due_at", dueAt)
              .update();
        });
  }

  /**
   * Deletes expired entries, each user's oldest ones beyond the limit, and the checkpoints of
   * deleted rooms.
   */
  void prune(Instant now) {
    database.query(PRUNE).set("before", now.minus(EXPIRY)).set("max_entries", MAX_ENTRIES).update();
  }

  /** Leases a user who has a due entry. */
  Optional<RecipientLease> leaseNext(Instant now, Instant until) {
    return database
        .query(LEASE)
        .set("now", now)
        .set("until", until)
        .one(row -> new RecipientLease(new UserId(row.getLong(1)), row.getString(2), until));
  }

  /** Returns a user's entries, oldest first, including those that are not due yet. */
  List<Entry> list(UserId user) {
    return database
        .query(LIST)
        .set("user_id", user)
        .set("limit", MAX_ENTRIES)
        .all(Query.mapTo(Entry.class));
  }

  /** Returns the messages that the user has not read and may still be notified of, in any order. */
  List<MissedMessage> filter(UserId user, List<MissedMessage> messages, Instant now) {
    return database
        .query(FILTER)
        .set("user_id", user)
        .set("now", now)
        .setLongs("room_ids", messages, m -> m.message().roomId().value())
        .setLongs("seqs", messages, m -> m.message().seq())
        .setLongs("thread_seqs", messages, MissedMessage::threadSeq)
        .setLongs("author_ids", messages, m -> m.message().userId().value())
        .setUuids("client_ids", messages, m -> m.message().clientId())
        .setTimes("times", messages, MissedMessage::writtenAt)
        .setLongs("entry_ids", messages, m -> m.entry().id())
        .setFlags(
            "are_notices",
            messages,
            m -> database.noticeTypes().contains(m.message().messageType()))
        .all(row -> messages.get(row.getInt(1) - 1).editedBy(SqlValues.longOrNull(row, 2)));
  }

  /** Returns the entries about paused series that the user may still be notified of. */
  List<Entry> filterPausedSeries(UserId user, List<Entry> entries, Instant now) {
    List<Entry> paused =
        entries.stream().filter(entry -> entry.notice() == RequestNotice.SERIES_PAUSED).toList();
    return paused.isEmpty()
        ? paused
        : database
            .query(FILTER_PAUSED)
            .set("user_id", user)
            .set("now", now)
            .setLongs("room_ids", paused, entry -> entry.range().roomId().value())
            .all(row -> paused.get(row.getInt(1) - 1));
  }

  /** Releases the lease and keeps the user's entries. */
  void postpone(RecipientLease lease, Instant nextAt) {
    finish(lease, List.of(), nextAt);
  }

  /** Deletes the entries and releases the lease. */
  void finish(RecipientLease lease, List<Entry> done, Instant nextAt) {
    database
        .query(RELEASE)
        .set("user_id", lease.user())
        .set("until", lease.until())
        .set("next_at", nextAt)
        .setLongs("done_ids", done, Entry::id)
        .update();
  }

  Backlog backlog(Instant now) {
    return database.query(GET_BACKLOG).set("now", now).single(Backlog::read);
  }
}
