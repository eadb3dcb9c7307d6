package io.kodama.core.store.postgres;

import io.kodama.core.store.StoreListener;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The net changes of messages in one transaction, for {@link StoreListener#messageStatement}. The
 * statement receives them in order, as the arrays {@code :event_rooms}, {@code :event_seqs}, {@code
 * :event_kinds}, {@code :event_users} and {@code :event_reactions}. Single use.
 */
public final class MessageEventBatch {

  static final Sql WRITE =
      Sql.combine(
          StoreListener.ALL.stream()
              .flatMap(listener -> listener.messageStatement().stream())
              .toArray(Sql[]::new));

  private enum Kind {
    EDITED,
    DELETED,
    /** Deleted while it was still being streamed. */
    DISCARDED,
    PINNED,
    UNPINNED,
    REACTION_ADDED,
    REACTION_REMOVED
  }

  private record Event(
      MessageRowKey position, Kind kind, @Nullable UserId user, @Nullable String reaction) {}

  private final List<Event> events = new ArrayList<>();

  MessageEventBatch() {}

  void addChange(Message before, Message after, @Nullable UserId pinnedBy) {
    MessageRowKey position = MessageRowKey.of(after);
    if (after.isDeleted()) {
      if (!before.isDeleted()) {
        Kind kind = before.extras().streaming() ? Kind.DISCARDED : Kind.DELETED;
        events.add(new Event(position, kind, null, null));
      }
      return;
    }
    if (!Objects.equals(before.revision().editedAt(), after.revision().editedAt())) {
      events.add(new Event(position, Kind.EDITED, null, null));
    }
    Instant pinnedAt = after.revision().pinnedAt();
    if (!Objects.equals(before.revision().pinnedAt(), pinnedAt)) {
      events.add(
          new Event(position, pinnedAt == null ? Kind.UNPINNED : Kind.PINNED, pinnedBy, null));
    }
  }

  void addReaction(MessageRowKey position, UserId user, String reaction, boolean on) {
    events.add(
        new Event(position, on ? Kind.REACTION_ADDED : Kind.REACTION_REMOVED, user, reaction));
  }

  Query bind(Query statement) {
    return statement
        .setLongs("event_rooms", events, event -> event.position().room().value())
        .setLongs("event_seqs", events, event -> event.position().seq())
        .setTexts("event_kinds", events, event -> SqlValues.toColumnValue(event.kind()))
        .setLongs(
            "event_users", events, event -> event.user() == null ? null : event.user().value())
        .setTexts("event_reactions", events, Event::reaction);
  }
}
