package io.kodama.feature.importexport.imports;

import io.kodama.core.auth.AccountRules;
import io.kodama.core.store.ProfileField;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.importexport.imports.ImportReport.Kind;
import io.kodama.feature.importexport.imports.ImportReport.Result;
import io.kodama.feature.importexport.imports.UserMappingFile.Row;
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
final class ImportAccountMatcher implements SourceExtras.Accounts {

  private static final int BATCH_SIZE = 5_000;

  private final ImportDependencies ports;
  private final ImportStore imports;
  private final ImportReport report;
  private final ImportAccountCreator newAccounts;
  private final boolean updatesProfiles;
  private final Map<String, SourceUser> sourceUsers;
  private final Map<String, User> found = new HashMap<>();

  ImportAccountMatcher(
      ImportDependencies ports,
      ImportSource source,
      ImportReport report,
      Map<String, SourceUser> sourceUsers) {
    this.ports = ports;
    this.imports = ports.imports();
    this.report = report;
    this.updatesProfiles = source instanceof UserListSource;
    this.newAccounts = new ImportAccountCreator(ports, source, report);
    this.sourceUsers = sourceUsers;
  }

  /** Returns the user of the export with this id; null if the export has none. */
  @Override
  public @Nullable SourceUser sourceUser(String id) {
    return sourceUsers.get(id);
  }

  /** Returns the account of a user; null for an unknown user, and for a new one in a dry run. */
  @Override
  public @Nullable UserId userId(String id) {
    User user = found.get(id);
    return user == null ? null : user.userId();
  }

  /** Returns the username on this server; null if there is no account or it was deleted. */
  @Nullable String username(String id) {
    User user = found.get(id);
    return user == null || user.isDeleted() ? null : user.username();
  }

  /**
   * Finds or creates the account of every user.
   *
   * @param confirmed usernames by source id, from the mapping file
   * @throws IOException if the mapping file names an account that does not exist
   */
  void resolveAll(Map<String, String> confirmed) throws IOException {
    List<SourceUser> all = List.copyOf(sourceUsers.values());
    Map<String, UserId> matched = new LinkedHashMap<>();
    for (int from = 0; from < all.size(); from += BATCH_SIZE) {
      match(all.subList(from, Math.min(all.size(), from + BATCH_SIZE)), confirmed, matched);
    }
    List<SourceUser> rest = all.stream().filter(one -> !matched.containsKey(one.id())).toList();
    report.add(Kind.PEOPLE, Result.THERE_ALREADY, matched.size());
    report.add(Kind.PEOPLE, Result.IMPORTED, rest.size());
    for (SourceUser user : all) {
      if (user.isGuest()) {
        report.add(
            Kind.GUESTS, matched.containsKey(user.id()) ? Result.THERE_ALREADY : Result.IMPORTED);
      }
    }
    recordMappings(matched);
    matched.keySet().forEach(this::reportDifferences);
    if (updatesProfiles) {
      fillProfiles(matched);
    }
    for (int from = 0; from < rest.size(); from += BATCH_SIZE) {
      Map<String, UserId> created =
          newAccounts.create(rest.subList(from, Math.min(rest.size(), from + BATCH_SIZE)));
      recordMappings(created);
      fillProfiles(created);
    }
  }

  /** Sets the job title, department and phone number where they are empty. */
  private void fillProfiles(Map<String, UserId> accounts) {
    Map<UserId, Map<ProfileField, String>> details = new HashMap<>();
    accounts.forEach(
        (id, user) -> details.put(user, Objects.requireNonNull(sourceUsers.get(id)).details()));
    details.values().removeIf(Map::isEmpty);
    if (!details.isEmpty() && !ports.isDryRun()) {
      ports.profiles().fillDetails(details);
    }
  }

  private void match(
      List<SourceUser> batch, Map<String, String> confirmed, Map<String, UserId> matched)
      throws IOException {
    Map<String, Long> before =
        imports.findMappings(ImportStore.Kind.USER, batch.stream().map(SourceUser::id).toList());
    Map<String, UserId> byName =
        byName(
            batch.stream()
                .flatMap(sourceUser -> Stream.ofNullable(confirmed.get(sourceUser.id()))));
    Map<String, UserId> byEmail = byEmail(batch);
    for (SourceUser sourceUser : batch) {
      String name = confirmed.get(sourceUser.id());
      Long earlier = before.get(sourceUser.id());
      UserId known =
          earlier != null
              ? new UserId(earlier)
              : name != null
                  ? byName.get(ImportUsernames.key(name))
                  : address(sourceUser).map(byEmail::get).orElse(null);
      if (known != null) {
        matched.put(sourceUser.id(), known);
      } else if (name != null) {
        throw new IOException(
            "the account %s in the user mapping file does not exist".formatted(name));
      }
    }
  }

  private Map<String, UserId> byName(Stream<String> names) {
    return imports.findUsersByUsername(
        names.flatMap(name -> AccountRules.username(name).stream()).toList());
  }

  private Map<String, UserId> byEmail(Collection<SourceUser> batch) {
    return imports.findUsersByEmail(
        batch.stream().flatMap(sourceUser -> address(sourceUser).stream()).toList());
  }

  private static Optional<String> address(SourceUser sourceUser) {
    return sourceUser.validEmail().map(address -> address.toLowerCase(Locale.ROOT));
  }

  private void recordMappings(Map<String, UserId> accounts) {
    Map<UserId, User> users = new HashMap<>();
    ports.users().findAll(accounts.values()).forEach(user -> users.put(user.userId(), user));
    Map<String, Long> ids = new LinkedHashMap<>();
    accounts.forEach(
        (id, user) -> {
          found.put(id, Objects.requireNonNull(users.get(user), "matched user"));
          ids.put(id, user.value());
        });
    if (!ports.isDryRun()) {
      imports.saveMappings(ImportStore.Kind.USER, ids);
    }
  }

  /** Notes where an existing account stays different from the user in the export. */
  private void reportDifferences(String id) {
    SourceUser sourceUser = Objects.requireNonNull(sourceUsers.get(id));
    User user = Objects.requireNonNull(found.get(id));
    if (sourceUser.isGuest() && !ports.profiles().getProfile(user.userId()).guest()) {
      report.note(
          "%s is a guest in the export. The existing account %s stays a full member."
              .formatted(sourceUser.username(), user.username()));
    }
    if (sourceUser.isAdmin() && !user.admin()) {
      report.note(
          "%s is an administrator in the export. The existing account %s is not promoted."
              .formatted(sourceUser.username(), user.username()));
    }
  }

  /** Returns the rows of the mapping file. */
  List<Row> mappingRows() {
    Map<String, UserId> byEmail = byEmail(sourceUsers.values());
    Map<String, UserId> byName = byName(sourceUsers.values().stream().map(SourceUser::username));
    List<Row> lines = new ArrayList<>();
    for (SourceUser sourceUser : sourceUsers.values()) {
      UserId known = address(sourceUser).map(byEmail::get).orElse(null);
      UserId same = byName.get(ImportUsernames.key(sourceUser.username()));
      lines.add(new Row(sourceUser, nameOf(same), nameOf(known)));
    }
    return lines;
  }

  private String nameOf(@Nullable UserId user) {
    return user == null ? "" : ports.users().find(user).map(User::username).orElse("");
  }
}
