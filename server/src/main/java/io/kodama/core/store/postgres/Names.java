package io.kodama.core.store.postgres;

import io.kodama.core.store.ChangeRules;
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
final class Names {

  /** The lookup. {@link #ask} binds its parameters and {@link #read} consumes its result. */
  static final Sql QUESTION = Sql.of("details", "named_users");

  /** An author in a room. Not every author may mention all members. */
  private record Writer(RoomId room, UserId user) {}

  private record Name(Writer writer, String text) {}

  private final Set<Name> possible = new LinkedHashSet<>();
  private final Map<Writer, Map<String, Optional<UserId>>> known = new HashMap<>();

  /** The authors who may not mention all members. */
  private final Set<Writer> restricted = new HashSet<>();

  /** Collects the candidate names of a text. */
  void add(RoomId room, UserId writer, String text) {
    for (Mentions.Place place : Mentions.in(text)) {
      place.names().forEach(name -> possible.add(new Name(new Writer(room, writer), name.text())));
    }
  }

  /** Returns whether no text can contain a mention. */
  boolean isEmpty() {
    return possible.isEmpty();
  }

  void ask(Query statement) throws SQLException {
    statement.setLongs("named_rooms", possible, name -> name.writer().room().value());
    statement.setLongs("writers", possible, name -> name.writer().user().value());
    statement.setTexts("names", possible, Name::text);
    statement.set("max_named", ChangeRules.MAX_NAMED);
  }

  void read(Query.Results results) throws SQLException {
    List<Name> asked = new ArrayList<>(possible);
    results.next(
        row -> {
          Name name = asked.get(row.getInt(1) - 1);
          if (!row.getBoolean(3)) {
            restricted.add(name.writer());
          }
          long user = row.getLong(2);
          return known
              .computeIfAbsent(name.writer(), _ -> new HashMap<>())
              .put(name.text(), row.wasNull() ? Optional.empty() : Optional.of(new UserId(user)));
        });
  }

  /**
   * Returns the mentions in a collected text. Includes a mention of all members only if the author
   * is allowed to use it.
   */
  List<Mention> in(RoomId room, UserId writer, String text) {
    List<Mention> meant = meant(room, writer, text);
    return restricted.contains(new Writer(room, writer))
        ? meant.stream().filter(mention -> mention.userId() != null).toList()
        : meant;
  }

  /**
   * Returns whether a collected text mentions all members although its author is not allowed to.
   */
  boolean exceed(RoomId room, UserId writer, String text) {
    return restricted.contains(new Writer(room, writer))
        && meant(room, writer, text).stream().anyMatch(mention -> mention.userId() == null);
  }

  private List<Mention> meant(RoomId room, UserId writer, String text) {
    Map<String, Optional<UserId>> names = known.get(new Writer(room, writer));
    return names == null ? List.of() : Mentions.of(Mentions.in(text), names);
  }
}
