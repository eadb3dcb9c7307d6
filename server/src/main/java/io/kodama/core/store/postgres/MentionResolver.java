package io.kodama.core.store.postgres;

import io.kodama.core.store.MessageChangeRules;
import io.kodama.model.Mention;
import io.kodama.model.Mentions;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Resolves the mentions in a batch of texts. Candidate names are collected first and then looked up
 * in one query. Texts without {@code @} cost nothing. Single use.
 */
final class MentionResolver {

  /** The lookup. {@link #bind} binds its parameters and {@link #read} consumes its result. */
  static final Sql RESOLVE_MENTIONS = Sql.of("resolve_mentions");

  /** An author in a room. Not every author may mention all members. */
  private record Author(RoomId room, UserId user) {}

  private record Candidate(Author author, String text) {}

  private final Set<Candidate> candidates = new LinkedHashSet<>();
  private final Map<Author, Map<String, Optional<UserId>>> resolved = new HashMap<>();

  /** The authors who may not mention all members. */
  private final Set<Author> restricted = new HashSet<>();

  /** Collects the candidate names of a text. */
  void add(RoomId room, UserId author, String text) {
    for (Mentions.Candidate token : Mentions.findCandidates(text)) {
      token
          .names()
          .forEach(name -> candidates.add(new Candidate(new Author(room, author), name.text())));
    }
  }

  /** Returns whether no text can contain a mention. */
  boolean isEmpty() {
    return candidates.isEmpty();
  }

  void bind(Query statement) {
    statement.setLongs("named_rooms", candidates, name -> name.author().room().value());
    statement.setLongs("writers", candidates, name -> name.author().user().value());
    statement.setTexts("names", candidates, Candidate::text);
    statement.set("max_named", MessageChangeRules.MAX_MENTIONED_USERS);
  }

  void read(Query.Results results) throws SQLException {
    List<Candidate> queried = new ArrayList<>(candidates);
    results.next(
        row -> {
          Candidate name = queried.get(row.getInt(1) - 1);
          if (!row.getBoolean(3)) {
            restricted.add(name.author());
          }
          long user = row.getLong(2);
          return resolved
              .computeIfAbsent(name.author(), _ -> new HashMap<>())
              .put(name.text(), row.wasNull() ? Optional.empty() : Optional.of(new UserId(user)));
        });
  }

  /**
   * Returns the mentions in a collected text. Includes a mention of all members only if the author
   * is allowed to use it.
   */
  List<Mention> resolve(RoomId room, UserId author, String text) {
    List<Mention> mentions = resolveUnrestricted(room, author, text);
    return restricted.contains(new Author(room, author))
        ? mentions.stream().filter(mention -> mention.userId() != null).toList()
        : mentions;
  }

  /**
   * Returns whether a collected text mentions all members although its author is not allowed to.
   */
  boolean exceedsMentionLimit(RoomId room, UserId author, String text) {
    return restricted.contains(new Author(room, author))
        && resolveUnrestricted(room, author, text).stream()
            .anyMatch(mention -> mention.userId() == null);
  }

  private List<Mention> resolveUnrestricted(RoomId room, UserId author, String text) {
    Map<String, Optional<UserId>> names = resolved.get(new Author(room, author));
    return names == null ? List.of() : Mentions.resolve(Mentions.findCandidates(text), names);
  }
}
