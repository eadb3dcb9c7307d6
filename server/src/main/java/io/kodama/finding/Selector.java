package io.kodama.finding;

import io.kodama.message.Folding;
import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import io.kodama.search.Phrase;
import io.kodama.search.SearchIndex.Selection;
import io.kodama.search.SearchQuery;
import io.kodama.search.SearchQuery.Condition;
import io.kodama.search.SearchQuery.Filter;
import io.kodama.search.SearchQuery.Kind;
import io.kodama.store.SearchStore;
import io.kodama.store.SearchStore.Place;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Turns names into people and rooms, as one person sees them at this moment. Several names of one
 * kind mean any of them. One use, one thread.
 */
final class Selector {

  /**
   * The index narrows the search by at most this many phrases, which bounds its cost. {@link
   * Finder} checks every phrase against each message that the index returns.
   */
  private static final int MAX_INDEX_PHRASES = 40;

  private static final Pattern COMMA = Pattern.compile("[,，、]");

  private final SearchStore store;
  private final UserId reader;
  private List<Place> rooms = List.of();
  private final Map<String, Set<String>> namePieces = new HashMap<>();
  private final Set<RoomId> notIn = new HashSet<>();
  private final Set<UserId> notFrom = new HashSet<>();
  private final Set<Kind> has = EnumSet.noneOf(Kind.class);
  private final Set<Kind> hasNot = EnumSet.noneOf(Kind.class);
  private @Nullable Set<RoomId> in;
  private @Nullable Set<UserId> from;
  private @Nullable Instant start;
  private @Nullable Instant end;

  Selector(SearchStore store, UserId reader) {
    this.store = store;
    this.reader = reader;
  }

  /** Nothing when no message can fit. */
  Optional<Selection> select(SearchQuery query) {
    rooms =
        store.rooms(
            reader,
            query.filters().stream()
                .anyMatch(filter -> filter.condition() instanceof Condition.In));
    query.filters().forEach(this::add);
    Set<RoomId> where =
        in == null ? rooms.stream().map(Place::roomId).collect(Collectors.toSet()) : in;
    where.removeAll(notIn);
    if (where.isEmpty() || (from != null && from.isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        new Selection(
            where,
            first(query.phrases()),
            first(query.without()),
            from,
            notFrom,
            start,
            end,
            has,
            hasNot));
  }

  private static List<Phrase> first(List<Phrase> phrases) {
    return phrases.subList(0, Math.min(MAX_INDEX_PHRASES, phrases.size()));
  }

  private void add(Filter filter) {
    boolean wanted = filter.wanted();
    switch (filter.condition()) {
      case Condition.From(String name) -> {
        Set<UserId> users = store.called(name.startsWith("@") ? name.substring(1) : name);
        if (wanted) {
          from = from == null ? new HashSet<>() : from;
          from.addAll(users);
        } else {
          notFrom.addAll(users);
        }
      }
      case Condition.In(String name) -> {
        Set<RoomId> called = called(name.startsWith("#") ? name.substring(1) : name);
        if (wanted) {
          in = in == null ? new HashSet<>() : in;
          in.addAll(called);
        } else {
          notIn.addAll(called);
        }
      }
      case Condition.Before(Instant moment) -> between(wanted, moment);
      case Condition.After(Instant moment) -> between(!wanted, moment);
      case Condition.Has(Kind kind) -> (wanted ? has : hasNot).add(kind);
    }
  }

  /** Several mean the closest. */
  private void between(boolean before, Instant moment) {
    if (before) {
      end = end == null || moment.isBefore(end) ? moment : end;
    } else {
      start = start == null || moment.isAfter(start) ? moment : start;
    }
  }

  /**
   * Rooms of just that name, else those that have it in theirs. Names with commas are the same in
   * any order, as those of people in a group are.
   */
  private Set<RoomId> called(String name) {
    Set<String> wanted = pieces(name);
    Set<RoomId> same = where(room -> room.equals(wanted));
    return same.isEmpty() && !wanted.isEmpty()
        ? where(
            room ->
                wanted.stream().allMatch(part -> room.stream().anyMatch(own -> own.contains(part))))
        : same;
  }

  private Set<RoomId> where(Predicate<Set<String>> fits) {
    return rooms.stream()
        .filter(room -> fits.test(namePieces.computeIfAbsent(room.name(), Selector::pieces)))
        .map(Place::roomId)
        .collect(Collectors.toSet());
  }

  private static Set<String> pieces(String name) {
    return COMMA
        .splitAsStream(name)
        .map(Folding::of)
        .filter(part -> !part.isEmpty())
        .collect(Collectors.toSet());
  }
}
