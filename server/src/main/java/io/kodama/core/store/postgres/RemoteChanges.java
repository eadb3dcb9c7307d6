package io.kodama.core.store.postgres;

import io.kodama.core.store.ChangePage;
import io.kodama.core.store.ChangeStore.OwnReaction;
import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.RemoteMessageStore.Changed;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.postgres.RemoteReactions.Which;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads changed messages in {@code rev} order for readers that are so far behind that some of the
 * messages have moved to the external store. Readers that keep up are served by the database alone.
 *
 * <p>Both stores record which message had which {@code rev}. The database is read first, so a
 * message that moves in between is listed twice and never missed. A message that now has a greater
 * {@code rev} is returned at that revision.
 */
public final class RemoteChanges {

  private static final Sql REACH = Sql.of("remote", "remote_revs");
  private static final Sql HERE = Sql.of("remote", "changes_here");

  private static final int LARGEST_WINDOW = 10_000;
  private static final int FEWEST_READ = 100;
  private static final int MOST_READ = 1_000;

  /** Up to this many messages may be read at once to find the changed ones. */
  private static final int FEW_MESSAGES = 5_000;

  /** The number of changes that can be scanned in the time that reading one message takes. */
  private static final int CHANGES_FOR_A_MESSAGE = 10;

  private final PostgresDatabase database;
  private final Remote remote;

  RemoteChanges(Remote remote) {
    this.database = remote.database();
    this.remote = remote;
  }

  /**
   * Returns, for each room, the {@code rev} after which all changes are in the database. It only
   * increases, so it also applies to earlier reads from the database.
   */
  public Map<RoomId, Long> reach(Collection<RoomId> rooms) {
    Map<RoomId, Long> revs = new HashMap<>();
    database.autocommit(
        "look how far changes have moved",
        connection -> {
          try (Query statement = REACH.on(connection)) {
            statement.setLongs("room_ids", rooms, RoomId::value);
            return statement.all(row -> revs.put(new RoomId(row.getLong(1)), row.getLong(2)));
          }
        });
    return revs;
  }

  long reach(RoomId room) {
    return reach(List.of(room)).getOrDefault(room, 0L);
  }

  /**
   * Returns whether the external store has lost the newest change of a room that was moved there.
   */
  boolean lacksNewest(RoomId room) {
    long reach = reach(room);
    return reach > 0
        && remote.store().changes(room, reach - 1, reach).isEmpty()
        && reach(room) > 0; // otherwise the room has just been deleted
  }

  /** Implements {@link io.kodama.store.ChangeStore#after}. */
  ChangePage after(RoomId room, long rev, long minSeq, int limit) {
    Found found = find(new Wanted(room, rev, Long.MAX_VALUE, minSeq), limit + 1);
    return ChangePage.first(found.messages(), limit, found.lastRev());
  }

  /**
   * Returns the first messages with a {@code rev} after one revision, up to and including another.
   */
  public List<Message> between(RoomId room, long afterRev, long toRev, int limit) {
    return find(new Wanted(room, afterRev, toRev, 0), limit).messages();
  }

  /**
   * Implements {@link io.kodama.store.ChangeStore#ownReactions} for the messages that have moved to
   * the external store.
   */
  List<OwnReaction> ownReactions(RoomId room, long afterRev, long toRev) {
    long reach = reach(room);
    List<Changed> moved =
        reach > afterRev ? remote.store().changes(room, afterRev, reach) : List.of();
    return remote.reactions().own(places(room, moved), Which.between(afterRev, toRev));
  }

  private static List<MessagePlace> places(RoomId room, List<Changed> changes) {
    return changes.stream().map(changed -> new MessagePlace(room, changed.seq())).toList();
  }

  private record Wanted(RoomId room, long afterRev, long toRev, long minSeq) {

    Wanted window(long after, long size) {
      return new Wanted(room, after, after + Math.min(size, toRev - after), minSeq);
    }

    Wanted upTo(long rev) {
      return new Wanted(room, afterRev, Math.min(toRev, rev), minSeq);
    }
  }

  /**
   * The messages found.
   *
   * @param lastRev the room's latest revision before they were read
   */
  private record Found(List<Message> messages, long lastRev) {}

  private Found find(Wanted asked, int count) {
    long size = Math.min(count, LARGEST_WINDOW);
    Here first = here(asked.window(asked.afterRev(), size));
    Wanted wanted = asked.upTo(first.head().rev());
    long candidates = first.head().seq() - Math.max(0, wanted.minSeq() - 1);
    if (candidates <= FEW_MESSAGES
        && candidates * CHANGES_FOR_A_MESSAGE < first.reach() - wanted.afterRev()) {
      return new Found(bySeq(wanted, count), first.head().rev());
    }
    List<Message> found = new ArrayList<>();
    for (long after = wanted.afterRev(); after < wanted.toRev() && found.size() < count; ) {
      Wanted window = wanted.window(after, size);
      read(
          wanted.room(),
          all(window, after == wanted.afterRev() ? first : here(window)),
          found,
          count);
      after = window.toRev();
      size = Math.min(2 * size, LARGEST_WINDOW);
    }
    return new Found(List.copyOf(found), first.head().rev());
  }

  /**
   * Scans by {@code seq}, so that a reader who has only the newest messages need not go through all
   * the expiries in between.
   */
  private List<Message> bySeq(Wanted wanted, int count) {
    Part.Asked part =
        Part.Asked.first(wanted.room(), wanted.minSeq() - 1, Long.MAX_VALUE, FEW_MESSAGES);
    return remote.rows().read(List.of(part)).getFirst().messages().stream()
        .filter(message -> rev(message) > wanted.afterRev() && rev(message) <= wanted.toRev())
        .sorted(Comparator.comparingLong(RemoteChanges::rev))
        .limit(count)
        .toList();
  }

  private static long rev(Message message) {
    return message.revision().rev();
  }

  private List<Changed> all(Wanted window, Here here) {
    long reach = Math.min(window.toRev(), here.reach());
    List<Changed> there =
        reach > window.afterRev()
            ? remote.store().changes(window.room(), window.afterRev(), reach)
            : List.of();
    return Stream.concat(here.changes().stream(), there.stream())
        .filter(changed -> changed.seq() >= window.minSeq())
        .distinct()
        .sorted(Comparator.comparingLong(Changed::rev))
        .toList();
  }

  /**
   * Adds the messages whose current {@code rev} matches these changes, until the count is reached.
   */
  private void read(RoomId room, List<Changed> changes, List<Message> found, int count) {
    for (int from = 0; from < changes.size() && found.size() < count; ) {
      int most = Math.clamp(count - found.size(), FEWEST_READ, MOST_READ);
      List<Changed> some = changes.subList(from, Math.min(changes.size(), from + most));
      Map<MessagePlace, Message> messages = remote.rows().at(places(room, some));
      for (Changed changed : some) {
        Message message = messages.get(new MessagePlace(room, changed.seq()));
        if (message != null && rev(message) == changed.rev() && found.size() < count) {
          found.add(message);
        }
      }
      from += some.size();
    }
  }

  /** The changes of a window that are in the database, with the room's head at that time. */
  private record Here(List<Changed> changes, RoomHead head, long reach) {}

  private record Row(@Nullable Changed changed, RoomHead head, long reach) {}

  private Here here(Wanted window) {
    List<Row> rows =
        database.autocommit(
            "read changes of room " + window.room(),
            connection -> {
              try (Query statement = HERE.on(connection)) {
                statement.set("room_id", window.room().value());
                statement.set("after_rev", window.afterRev());
                statement.set("to_rev", window.toRev());
                return statement.all(
                    row -> {
                      Long rev = SqlValues.longOrNull(row, 1);
                      return new Row(
                          rev == null ? null : new Changed(rev, row.getLong(2)),
                          new RoomHead(row.getLong(3), row.getLong(4)),
                          row.getLong(5));
                    });
              }
            });
    return rows.isEmpty()
        ? new Here(List.of(), RoomHead.START, 0)
        : new Here(
            rows.stream().map(Row::changed).filter(Objects::nonNull).toList(),
            rows.getFirst().head(),
            rows.getFirst().reach());
  }
}
