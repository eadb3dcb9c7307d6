package io.kodama.core.user;

import io.kodama.core.store.StoreEvent;
import io.kodama.model.CodePoints;
import io.kodama.model.UserId;
import io.kodama.model.VisibleText;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.text.Normalizer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The namespace that usernames and group handles share, and names derived from external text. */
public final class Usernames {

  private static final Sql LOCK_NAMESPACE = Sql.of("lock_namespace");
  private static final Sql FIND_TAKEN = Sql.of("find_taken");
  private static final Sql SET_USERNAME = Sql.of("set_username");

  private static final Sql VACATE_USERNAMES = Sql.of("vacate_usernames");
  private static final Sql RELEASE_DIRECTORY_NAMES = Sql.of("release_directory_names");
  private static final Set<String> RESERVED = Set.of("all", "here");

  /** Leaves room for a numeric suffix. */
  private static final int MAX_STEM_LENGTH = 56;

  private static final int MAX_LENGTH = 64;

  private Usernames() {}

  /** Returns whether a mention of this name has a built-in meaning. */
  public static boolean isReserved(String name) {
    return RESERVED.contains(SqlValues.nameKey(name));
  }

  /**
   * Suggests a username, such as {@code sakura} for {@code sakura@example.com}. Empty if no valid
   * name remains.
   */
  public static String suggest(String login) {
    String name =
        Normalizer.normalize(CodePoints.truncate(login, 4 * MAX_LENGTH), Normalizer.Form.NFKC)
            .replaceFirst("(?s)(?<=.)@.*", "")
            .replaceAll("[^\\p{L}\\p{Mn}\\p{Mc}\\p{Nd}._-]", "")
            .replaceFirst("^[^\\p{L}\\p{Nd}]+", "");
    // Removing a character can make its neighbors composable.
    name = CodePoints.truncate(Normalizer.normalize(name, Normalizer.Form.NFKC), MAX_LENGTH);
    return VisibleText.isBlank(name) ? "" : name;
  }

  /** Converts any text to a valid display name. Returns the fallback if nothing visible remains. */
  public static String displayName(String text, String fallback) {
    String line =
        VisibleText.normalizeName(text.replaceAll("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]+", " "));
    String name = CodePoints.truncate(line, MAX_LENGTH).strip();
    return VisibleText.isBlank(name) ? fallback : name;
  }

  /** Blocks other transactions from taking any name until this transaction ends. */
  public static void lock(Connection connection) throws SQLException {
    LOCK_NAMESPACE.on(connection).run();
  }

  /** Returns those of the names that a user has or had, or that a group has, in lowercase. */
  public static Set<String> findTaken(Connection connection, Collection<String> names)
      throws SQLException {
    return Set.copyOf(
        FIND_TAKEN
            .on(connection)
            .setTexts("keys", names, SqlValues::nameKey)
            .all(row -> row.getString(1)));
  }

  /**
   * Derives a distinct free name from each login, such as {@code sakura} or {@code sakura-2}, and
   * returns them in the same order. Takes the {@linkplain #lock lock}, so the names stay free.
   */
  public static List<String> allocate(Connection connection, List<String> logins)
      throws SQLException {
    if (logins.isEmpty()) {
      return List.of();
    }
    lock(connection);
    List<String> names = new ArrayList<>();
    logins.stream()
        .map(Usernames::suggest)
        .forEach(name -> names.add(name.isEmpty() ? "user" : name));
    Set<String> taken = new HashSet<>(findTaken(connection, names));
    taken.addAll(RESERVED);
    Map<String, Deque<Integer>> collisions = new LinkedHashMap<>();
    for (int i = 0; i < names.size(); i++) {
      if (!taken.add(SqlValues.nameKey(names.get(i)))) {
        collisions
            .computeIfAbsent(
                CodePoints.truncate(names.get(i), MAX_STEM_LENGTH), _ -> new ArrayDeque<>())
            .add(i);
      }
    }
    // Each query tries twice as many suffixes as the previous one.
    for (int from = 2; !collisions.isEmpty(); from *= 2) {
      Map<String, Deque<Integer>> candidates = new LinkedHashMap<>();
      for (var collision : collisions.entrySet()) {
        for (int suffix = from; suffix < 2 * from; suffix++) {
          candidates.put(collision.getKey() + "-" + suffix, collision.getValue());
        }
      }
      taken.addAll(findTaken(connection, candidates.keySet()));
      candidates.forEach(
          (name, waiting) -> {
            if (!waiting.isEmpty() && taken.add(SqlValues.nameKey(name))) {
              names.set(waiting.remove(), name);
            }
          });
      collisions.values().removeIf(Deque::isEmpty);
    }
    return names;
  }

  /**
   * Like {@link #allocate}, for users of LDAP or SCIM. A directory can pass a login on to another
   * user, so the former usernames of its accounts count as free.
   */
  public static List<String> allocateForDirectory(Connection connection, List<String> logins)
      throws SQLException {
    lock(connection);
    RELEASE_DIRECTORY_NAMES
        .on(connection)
        .setTexts("keys", logins, login -> SqlValues.nameKey(suggest(login)))
        .update();
    return allocate(connection, logins);
  }

  /**
   * Derives new usernames from the changed logins of directory users, who may have swapped them.
   */
  public static void followLogins(Connection connection, Map<UserId, String> logins)
      throws SQLException {
    if (logins.isEmpty()) {
      return;
    }
    lock(connection);
    VACATE_USERNAMES
        .on(connection)
        .setLongs("user_ids", logins.keySet(), UserId::value)
        .setTexts("reserved", RESERVED, name -> name)
        .update();
    Iterator<String> names =
        allocateForDirectory(connection, List.copyOf(logins.values())).iterator();
    for (UserId user : logins.keySet()) {
      rename(connection, user, names.next(), false);
    }
  }

  /**
   * Changes a username and reserves the old one. The caller holds the {@linkplain #lock lock}, and
   * has checked that the name is free.
   *
   * @param bySelf whether the user chose the name
   */
  public static void rename(Connection connection, UserId user, String username, boolean bySelf)
      throws SQLException {
    record Renamed(String displayName, boolean changed) {}
    Optional<Renamed> renamed =
        SET_USERNAME
            .on(connection)
            .set("user_id", user)
            .set("username", username)
            .set("self_renamed", bySelf)
            .setTexts("reserved", RESERVED, name -> name)
            .set("username_key", SqlValues.nameKey(username))
            .one(row -> new Renamed(row.getString(1), row.getLong("changed_id") != 0));
    if (renamed.isPresent()) {
      if (renamed.get().changed()) {
        new StoreEvent.UsersChanged(List.of(user)).publish(connection);
      }
      UserStore.rename(connection, user, renamed.get().displayName()); // rebuilds the search key
    }
  }
}
