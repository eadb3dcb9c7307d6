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
 * Changed messages in the order of their {@code rev}, for whoever is so far behind that some have
 * moved to the remote store since. Those who keep up are answered by the database alone.
 *
 * <p>Both stores say which message had which {@code rev}, the database first: one that leaves it in
 * between is named twice, and not missed. A message that has a greater {@code rev} by now comes
 * with that one.
 */
public final class RemoteChanges {

  private static final Sql REACH = Sql.of("remote", "remote_revs");
  private static final Sql HERE = Sql.of("remote", "changes_here");

  private static final int LARGEST_WINDOW = 10_000;
  private static final int FEWEST_READ = 100;
  private static final int MOST_READ = 1_000;

  /** So many messages may be read all at once, to see which were changed. */
  private static final int FEW_MESSAGES = 5_000;

  /** So many changes are passed in the time that one message is read. */
  private static final int CHANGES_FOR_A_MESSAGE = 10;

  private final PostgresDatabase database;
  private final Remote remote;

  RemoteChanges(Remote remote) {
    this.database = remote.database();
    this.remote = remote;
  }

  /**
   * For each room the {@code rev} after which all changes are in the database. It only grows, so it
   * also holds for what the database has answered before.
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

  /** Whether the remote store has lost the newest change of a room that was moved there. */
  boolean lacksNewest(RoomId room) {
    long reach = reach(room);
    return reach > 0
        && remote.store().changes(room, reach - 1, reach).isEmpty()
        && reach(room) > 0; // else the room has been deleted meanwhile
  }

  /** As {@link io.kodama.core.store.ChangeStore#after}. */
  ChangePage after(RoomId room, long rev, long minSeq, int limit) {
    Found found = find(new Wanted(room, rev, Long.MAX_VALUE, minSeq), limit + 1);
    return ChangePage.first(found.messages(), limit, found.lastRev());
  }

  /** The first messages whose {@code rev} is after one and up to another. */
  public List<Message> between(RoomId room, long afterRev, long toRev, int limit) {
    return find(new Wanted(room, afterRev, toRev, 0), limit).messages();
  }

  /**
   * As {@link io.kodama.core.store.ChangeStore#ownReactions}, of the messages that have moved
   * since.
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
   * @param lastRev where the room stood before they were read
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

  /** Who holds the newest messages is not led past all that expired meanwhile. */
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

  /** Adds the messages that are still as these changes left them, until there are so many. */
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

  /** What the database knows of a window, and where the room stood then. */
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
