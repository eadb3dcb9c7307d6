package io.kodama.feature.search;

import io.kodama.core.store.MessagePosition;
import io.kodama.feature.search.SearchStore.NamedRoom;
import io.kodama.feature.search.index.Phrase;
import io.kodama.feature.search.index.SearchIndex.Criteria;
import io.kodama.feature.search.index.SearchIndex.Subset;
import io.kodama.feature.search.index.SearchQuery;
import io.kodama.feature.search.index.SearchQuery.Condition;
import io.kodama.feature.search.index.SearchQuery.Filter;
import io.kodama.feature.search.index.SearchQuery.Kind;
import io.kodama.feature.search.index.SearchQuery.State;
import io.kodama.model.RoomId;
import io.kodama.model.SearchFolding;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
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
final class SearchFilterResolver {

  /**
   * The index narrows the search by at most this many phrases, which bounds its cost. {@link
   * SearchService} checks every phrase against each message that the index returns.
   */
  private static final int MAX_INDEX_PHRASES = 40;

  private static final Pattern COMMA = Pattern.compile("[,，、]");

  private final List<NamedRoom> rooms;
  private final Function<String, Set<UserId>> usersByName;
  private final Function<State, Set<MessagePosition>> messagesByState;
  private final Map<String, Set<String>> namePartsCache;
  private final Set<MessagePosition> except = new HashSet<>();
  private final Set<RoomId> notIn = new HashSet<>();
  private final Set<UserId> notFrom = new HashSet<>();
  private final Set<Kind> has = EnumSet.noneOf(Kind.class);
  private final Set<Kind> hasNot = EnumSet.noneOf(Kind.class);
  private @Nullable Set<RoomId> in;
  private @Nullable Set<UserId> from;
  private @Nullable Set<MessagePosition> only;
  private @Nullable Boolean inThread;
  private @Nullable Instant start;
  private @Nullable Instant end;

  /** One interpretation of a query, with its names resolved. */
  record Interpretation(SearchQuery query, Criteria selection) {}

  private SearchFilterResolver(
      List<NamedRoom> rooms,
      Function<String, Set<UserId>> usersByName,
      Function<State, Set<MessagePosition>> messagesByState,
      Map<String, Set<String>> namePartsCache) {
    this.rooms = rooms;
    this.usersByName = usersByName;
    this.messagesByState = messagesByState;
    this.namePartsCache = namePartsCache;
  }

  /**
   * Returns the interpretations of a query that can match a message. Each name is looked up once.
   */
  static List<Interpretation> resolve(SearchStore store, UserId reader, SearchQuery query) {
    List<NamedRoom> rooms =
        store.listRooms(
            reader,
            query.filters().stream()
                .anyMatch(filter -> filter.condition() instanceof Condition.In));
    Map<String, Set<UserId>> users = new HashMap<>();
    Map<String, Set<String>> namePartsCache = new HashMap<>();
    Map<State, Set<MessagePosition>> messages = new EnumMap<>(State.class);
    Function<State, Set<MessagePosition>> findMessages =
        state ->
            state == State.SAVED
                ? store.listSaved(reader)
                : store.listPinned(rooms.stream().map(NamedRoom::roomId).toList());
    List<Interpretation> interpretations = new ArrayList<>();
    for (SearchQuery each : query.interpretations()) {
      new SearchFilterResolver(
              rooms,
              name -> users.computeIfAbsent(name, _ -> store.findUsersByName(reader, name)),
              state -> messages.computeIfAbsent(state, findMessages),
              namePartsCache)
          .select(each)
          .ifPresent(selection -> interpretations.add(new Interpretation(each, selection)));
    }
    return interpretations;
  }

  /** Returns empty if no message can match. */
  private Optional<Criteria> select(SearchQuery query) {
    query.filters().forEach(this::add);
    Set<RoomId> roomIds =
        in == null ? rooms.stream().map(NamedRoom::roomId).collect(Collectors.toSet()) : in;
    roomIds.removeAll(notIn);
    if (roomIds.isEmpty() || (from != null && from.isEmpty()) || (only != null && only.isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        new Criteria(
            roomIds,
            limitPhrases(query.phrases()),
            limitPhrases(query.without()),
            from,
            notFrom,
            start,
            end,
            has,
            hasNot,
            only == null && except.isEmpty() && inThread == null
                ? null
                : new Subset(only, except, inThread)));
  }

  private static List<Phrase> limitPhrases(List<Phrase> phrases) {
    return phrases.subList(0, Math.min(MAX_INDEX_PHRASES, phrases.size()));
  }

  private void add(Filter filter) {
    boolean required = filter.included();
    switch (filter.condition()) {
      case Condition.From(String name) -> {
        Set<UserId> users = usersByName.apply(name.startsWith("@") ? name.substring(1) : name);
        if (required) {
          from = from == null ? new HashSet<>() : from;
          from.addAll(users);
        } else {
          notFrom.addAll(users);
        }
      }
      case Condition.In(String name) -> {
        Set<RoomId> matches = findRoomsByName(name.startsWith("#") ? name.substring(1) : name);
        if (required) {
          in = in == null ? new HashSet<>() : in;
          in.addAll(matches);
        } else {
          notIn.addAll(matches);
        }
      }
      case Condition.Before(Instant moment) -> narrowTimeRange(required, moment);
      case Condition.After(Instant moment) -> narrowTimeRange(!required, moment);
      case Condition.Has(Kind kind) -> (required ? has : hasNot).add(kind);
      case Condition.Is(State state) -> narrowToState(state, required);
    }
  }

  private void narrowToState(State state, boolean required) {
    if (state == State.THREAD) {
      only = inThread == null || inThread == required ? only : new HashSet<>();
      inThread = required;
    } else if (!required) {
      except.addAll(messagesByState.apply(state));
    } else if (only == null) {
      only = new HashSet<>(messagesByState.apply(state));
    } else {
      only.retainAll(messagesByState.apply(state));
    }
  }

  /** Of several bounds, the narrowest applies. */
  private void narrowTimeRange(boolean before, Instant moment) {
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
  private Set<RoomId> findRoomsByName(String name) {
    Set<String> required = nameParts(name);
    Set<RoomId> exact = roomsMatching(room -> room.equals(required));
    return exact.isEmpty() && !required.isEmpty()
        ? roomsMatching(
            room ->
                required.stream()
                    .allMatch(part -> room.stream().anyMatch(own -> own.contains(part))))
        : exact;
  }

  private Set<RoomId> roomsMatching(Predicate<Set<String>> predicate) {
    return rooms.stream()
        .filter(
            room ->
                predicate.test(
                    namePartsCache.computeIfAbsent(room.name(), SearchFilterResolver::nameParts)))
        .map(NamedRoom::roomId)
        .collect(Collectors.toSet());
  }

  private static Set<String> nameParts(String name) {
    return COMMA
        .splitAsStream(name)
        .map(SearchFolding::of)
        .filter(part -> !part.isEmpty())
        .collect(Collectors.toSet());
  }
}
