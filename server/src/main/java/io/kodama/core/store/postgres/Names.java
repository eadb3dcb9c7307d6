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
 * Whom texts name. The names that may stand in them are collected first and looked up together;
 * texts without {@code @} cost nothing. Used once.
 */
final class Names {

  /** The question that {@link #ask} and {@link #read} are for. */
  static final Sql QUESTION = Sql.of("details", "named_users");

  /** Who says names, and where: not everybody may name everybody. */
  private record Writer(RoomId room, UserId user) {}

  private record Name(Writer writer, String text) {}

  private final Set<Name> possible = new LinkedHashSet<>();
  private final Map<Writer, Map<String, Optional<UserId>>> known = new HashMap<>();

  /** Those who may not name everybody. */
  private final Set<Writer> restricted = new HashSet<>();

  /** A text whose names are to be known. */
  void add(RoomId room, UserId writer, String text) {
    for (Mentions.Place place : Mentions.in(text)) {
      place.names().forEach(name -> possible.add(new Name(new Writer(room, writer), name.text())));
    }
  }

  /** Whether no text can name anybody. */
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

  /** Whom one of the texts names; everybody only if its writer may. */
  List<Mention> in(RoomId room, UserId writer, String text) {
    List<Mention> meant = meant(room, writer, text);
    return restricted.contains(new Writer(room, writer))
        ? meant.stream().filter(mention -> mention.userId() != null).toList()
        : meant;
  }

  /** Whether one of the texts names everybody, and its writer may not. */
  boolean exceed(RoomId room, UserId writer, String text) {
    return restricted.contains(new Writer(room, writer))
        && meant(room, writer, text).stream().anyMatch(mention -> mention.userId() == null);
  }

  private List<Mention> meant(RoomId room, UserId writer, String text) {
    Map<String, Optional<UserId>> names = known.get(new Writer(room, writer));
    return names == null ? List.of() : Mentions.of(Mentions.in(text), names);
  }
}
