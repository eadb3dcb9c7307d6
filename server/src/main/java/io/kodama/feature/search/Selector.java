package io.kodama.feature.search;

import io.kodama.feature.search.SearchStore.Place;
import io.kodama.feature.search.index.Phrase;
import io.kodama.feature.search.index.SearchIndex.Selection;
import io.kodama.feature.search.index.SearchQuery;
import io.kodama.feature.search.index.SearchQuery.Condition;
import io.kodama.feature.search.index.SearchQuery.Filter;
import io.kodama.feature.search.index.SearchQuery.Kind;
import io.kodama.model.Folding;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the names in a query to the users and rooms that the searching user currently sees.
 * Several filters of one kind match any of their values. Single use; not thread-safe.
 */
final class Selector {

  /**
   * The index narrows the search by at most this many phrases, which bounds its cost. {@link
   * Finder} checks every phrase against each message that the index returns.
   */
  private static final int MAX_INDEX_PHRASES = 40;

  private static final Pattern COMMA = Pattern.compile("[,，、]");

  private final List<Place> rooms;
  private final Function<String, Set<UserId>> usersCalled;
  private final Map<String, Set<String>> namePieces;
  private final Set<RoomId> notIn = new HashSet<>();
  private final Set<UserId> notFrom = new HashSet<>();
  private final Set<Kind> has = EnumSet.noneOf(Kind.class);
  private final Set<Kind> hasNot = EnumSet.noneOf(Kind.class);
  private @Nullable Set<RoomId> in;
  private @Nullable Set<UserId> from;
  private @Nullable Instant start;
  private @Nullable Instant end;

  /** One interpretation of a query, with its names resolved. */
  record Reading(SearchQuery query, Selection selection) {}

  private Selector(
      List<Place> rooms,
      Function<String, Set<UserId>> usersCalled,
      Map<String, Set<String>> namePieces) {
    this.rooms = rooms;
    this.usersCalled = usersCalled;
    this.namePieces = namePieces;
  }

  /**
   * Returns the interpretations of a query that can match a message. Each name is looked up once.
   */
  static List<Reading> readings(SearchStore store, UserId reader, SearchQuery query) {
    List<Place> rooms =
        store.rooms(
            reader,
            query.filters().stream()
                .anyMatch(filter -> filter.condition() instanceof Condition.In));
    Map<String, Set<UserId>> users = new HashMap<>();
    Map<String, Set<String>> namePieces = new HashMap<>();
    List<Reading> readings = new ArrayList<>();
    for (SearchQuery each : query.readings()) {
      new Selector(rooms, name -> users.computeIfAbsent(name, store::called), namePieces)
          .select(each)
          .ifPresent(selection -> readings.add(new Reading(each, selection)));
    }
    return readings;
  }

  /** Returns empty if no message can match. */
  private Optional<Selection> select(SearchQuery query) {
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
        Set<UserId> users = usersCalled.apply(name.startsWith("@") ? name.substring(1) : name);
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

  /** Of several bounds, the narrowest applies. */
  private void between(boolean before, Instant moment) {
    if (before) {
      end = end == null || moment.isBefore(end) ? moment : end;
    } else {
      start = start == null || moment.isAfter(start) ? moment : start;
    }
  }

  /**
   * Returns the rooms with exactly this name, or otherwise those whose name contains it.
   * Comma-separated names, such as the members of a group, match in any order.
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
