package io.kodama.feature.importexport.imports;

import io.kodama.core.auth.AccountRules;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.importexport.imports.PeopleFile.Line;
import io.kodama.feature.importexport.imports.Report.End;
import io.kodama.feature.importexport.imports.Report.Kind;
import io.kodama.model.UserId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the users of an export to accounts: by an earlier import, then by the mapping file, then
 * by email address, and never by name alone. All other users get new accounts. Not thread-safe.
 */
final class Accounts {

  private static final int AT_ONCE = 5_000;

  private final Importer.Ports ports;
  private final ImportStore imports;
  private final Report report;
  private final NewAccounts newAccounts;
  private final Map<String, SourcePerson> people;
  private final Map<String, User> found = new HashMap<>();

  Accounts(Importer.Ports ports, Source source, Report report, Map<String, SourcePerson> people) {
    this.ports = ports;
    this.imports = ports.imports();
    this.report = report;
    this.newAccounts = new NewAccounts(ports, source, report);
    this.people = people;
  }

  /** Returns the user of the export with this id; null if the export has none. */
  @Nullable SourcePerson person(String id) {
    return people.get(id);
  }

  /** Returns the account of a user; null for an unknown user, and for a new one in a dry run. */
  @Nullable UserId of(String id) {
    User user = found.get(id);
    return user == null ? null : user.userId();
  }

  /** Returns the username on this server; null if there is no account or it was deleted. */
  @Nullable String username(String id) {
    User user = found.get(id);
    return user == null || user.isFormer() ? null : user.username();
  }

  /**
   * Finds or creates the account of every user.
   *
   * @param confirmed usernames by source id, from the mapping file
   * @throws IOException if the mapping file names an account that does not exist
   */
  void settle(Map<String, String> confirmed) throws IOException {
    List<SourcePerson> all = List.copyOf(people.values());
    Map<String, UserId> matched = new LinkedHashMap<>();
    for (int from = 0; from < all.size(); from += AT_ONCE) {
      match(all.subList(from, Math.min(all.size(), from + AT_ONCE)), confirmed, matched);
    }
    List<SourcePerson> rest = all.stream().filter(one -> !matched.containsKey(one.id())).toList();
    report.add(Kind.PEOPLE, End.THERE_ALREADY, matched.size());
    report.add(Kind.PEOPLE, End.IMPORTED, rest.size());
    remember(matched);
    matched.keySet().forEach(this::explain);
    for (int from = 0; from < rest.size(); from += AT_ONCE) {
      remember(newAccounts.create(rest.subList(from, Math.min(rest.size(), from + AT_ONCE))));
    }
  }

  private void match(
      List<SourcePerson> some, Map<String, String> confirmed, Map<String, UserId> matched)
      throws IOException {
    Map<String, Long> before =
        imports.known(ImportStore.Kind.USER, some.stream().map(SourcePerson::id).toList());
    Map<String, UserId> byName =
        byName(some.stream().flatMap(person -> Stream.ofNullable(confirmed.get(person.id()))));
    Map<String, UserId> byEmail = byEmail(some);
    for (SourcePerson person : some) {
      String name = confirmed.get(person.id());
      Long earlier = before.get(person.id());
      UserId known =
          earlier != null
              ? new UserId(earlier)
              : name != null
                  ? byName.get(Usernames.key(name))
                  : address(person).map(byEmail::get).orElse(null);
      if (known != null) {
        matched.put(person.id(), known);
      } else if (name != null) {
        throw new IOException(
            "there is no account %s, which the list of people names".formatted(name));
      }
    }
  }

  private Map<String, UserId> byName(Stream<String> names) {
    return imports.byName(names.flatMap(name -> AccountRules.username(name).stream()).toList());
  }

  private Map<String, UserId> byEmail(Collection<SourcePerson> some) {
    return imports.byEmail(some.stream().flatMap(person -> address(person).stream()).toList());
  }

  private static Optional<String> address(SourcePerson person) {
    return person.address().map(address -> address.toLowerCase(Locale.ROOT));
  }

  private void remember(Map<String, UserId> accounts) {
    Map<UserId, User> users = new HashMap<>();
    ports.users().findAll(accounts.values()).forEach(user -> users.put(user.userId(), user));
    Map<String, Long> ids = new LinkedHashMap<>();
    accounts.forEach(
        (id, user) -> {
          found.put(id, Objects.requireNonNull(users.get(user), "users are never erased"));
          ids.put(id, user.value());
        });
    if (!ports.isTrial()) {
      imports.remember(ImportStore.Kind.USER, ids);
    }
  }

  /** Notes where an existing account stays different from the user in the export. */
  private void explain(String id) {
    SourcePerson person = Objects.requireNonNull(people.get(id));
    User user = Objects.requireNonNull(found.get(id));
    if (person.type() == SourcePerson.Type.GUEST) {
      report.note(
          "Guest %s already has the account %s, which is not changed."
              .formatted(person.username(), user.username()));
    }
    if (person.isAdmin() && !user.admin()) {
      report.note(
          "%s is an administrator in the export. The existing account %s is not promoted."
              .formatted(person.username(), user.username()));
    }
  }

  /** Returns the rows of the mapping file. */
  List<Line> lines() {
    Map<String, UserId> byEmail = byEmail(people.values());
    Map<String, UserId> byName = byName(people.values().stream().map(SourcePerson::username));
    List<Line> lines = new ArrayList<>();
    for (SourcePerson person : people.values()) {
      UserId known = address(person).map(byEmail::get).orElse(null);
      UserId same = byName.get(Usernames.key(person.username()));
      lines.add(new Line(person, nameOf(same), nameOf(known)));
    }
    return lines;
  }

  private String nameOf(@Nullable UserId user) {
    return user == null ? "" : ports.users().find(user).map(User::username).orElse("");
  }
}
