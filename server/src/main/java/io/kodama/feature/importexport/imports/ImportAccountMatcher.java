package io.kodama.feature.importexport.imports;

import io.kodama.core.auth.AccountRules;
import io.kodama.core.store.ProfileField;
import io.kodama.feature.importexport.imports.ImportReport.Kind;
import io.kodama.feature.importexport.imports.ImportReport.Result;
import io.kodama.feature.importexport.imports.UserMatch.Basis;
import io.kodama.model.UserId;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the users of an export to accounts: by an earlier import, then by the {@link
 * UserMapping}, then by email address, and never by name alone. All other users get new accounts,
 * but the mapping must confirm that for a user with {@link SimilarAccounts}. Not thread-safe.
 */
final class ImportAccountMatcher implements SourceAccounts {

  private static final int BATCH_SIZE = 5_000;

  /** The number of undecided users that an error message names. */
  private static final int MAX_EXAMPLES = 10;

  private final ImportDependencies ports;
  private final ImportUserStore store;
  private final ImportReport report;
  private final ImportAccountCreator newAccounts;
  private final boolean updatesProfiles;
  private final Map<String, SourceUser> sourceUsers;
  private final UserMapping mapping;
  private final Map<String, UserMatch> matches = new LinkedHashMap<>();

  ImportAccountMatcher(
      ImportDependencies ports,
      ImportSource source,
      ImportReport report,
      Map<String, SourceUser> sourceUsers,
      UserMapping mapping) {
    this.ports = ports;
    this.store = new ImportUserStore(ports.imports().database());
    this.report = report;
    this.updatesProfiles = source instanceof UserListSource;
    this.newAccounts = new ImportAccountCreator(ports, source, report);
    this.sourceUsers = sourceUsers;
    this.mapping = mapping;
  }

  /** Returns the user of the export with this id; null if the export has none. */
  @Override
  public @Nullable SourceUser sourceUser(String id) {
    return sourceUsers.get(id);
  }

  /** Returns the account of a user; null for an unknown user, and for a new one in a dry run. */
  @Override
  public @Nullable UserId userId(String id) {
    LocalAccount account = account(id);
    return account == null ? null : account.userId();
  }

  /** Returns the username on this server; null if there is no account or it was deleted. */
  @Nullable String username(String id) {
    LocalAccount account = account(id);
    return account == null || account.deleted() ? null : account.username();
  }

  private @Nullable LocalAccount account(String id) {
    UserMatch match = matches.get(id);
    return match == null ? null : match.account();
  }

  /**
   * Finds or creates the account of every user.
   *
   * @throws NothingToImportException if the mapping is invalid or incomplete; nothing is stored
   */
  void resolveAll() throws IOException {
    for (List<SourceUser> batch : batches(sourceUsers.values())) {
      match(batch);
    }
    findCandidates();
    for (UserMatch match : matches.values()) {
      Result result = match.basis() == null ? Result.IMPORTED : Result.THERE_ALREADY;
      report.add(Kind.PEOPLE, result);
      report.add(Kind.GUESTS, result, match.user().isGuest() ? 1 : 0);
    }
    List<SourceUser> unmatched = unmatched().toList();
    for (List<UserMatch> batch : batches(matches.values())) {
      save(batch.stream().filter(match -> match.basis() != null).toList(), updatesProfiles);
    }
    for (List<SourceUser> batch : batches(unmatched)) {
      create(batch);
    }
    for (List<UserMatch> batch : batches(matches.values())) {
      report.users(withCurrentAccounts(batch));
    }
  }

  private static <T> List<List<T>> batches(Collection<T> items) {
    return items.stream().gather(Gatherers.windowFixed(BATCH_SIZE)).toList();
  }

  /** Omits undecided users, so that a dry run announces no account for them. */
  private Stream<SourceUser> unmatched() {
    return matches.values().stream()
        .filter(match -> match.basis() == null && !match.isUndecided())
        .map(UserMatch::user);
  }

  private void match(List<SourceUser> batch) throws NothingToImportException {
    Map<String, Long> earlier =
        ports
            .imports()
            .findMappings(ImportStore.Kind.USER, batch.stream().map(SourceUser::id).toList());
    Map<String, UserId> byUsername =
        store.findByUsername(
            batch.stream().flatMap(user -> AccountRules.username(chosen(user)).stream()).toList());
    Map<String, UserId> byEmail =
        store.findByEmail(batch.stream().flatMap(user -> user.emailKey().stream()).toList());
    Map<UserId, LocalAccount> accounts =
        store.findAccounts(
            Stream.concat(
                    earlier.values().stream().map(UserId::new),
                    Stream.concat(byUsername.values().stream(), byEmail.values().stream()))
                .toList());
    for (SourceUser user : batch) {
      Long earlierId = earlier.get(user.id());
      Basis basis = Basis.EMAIL;
      UserId id = user.emailKey().map(byEmail::get).orElse(null);
      if (earlierId != null) {
        basis = Basis.EARLIER_IMPORT;
        id = new UserId(earlierId);
      } else if (!chosen(user).equals(UserMapping.NEW_ACCOUNT)) {
        basis = Basis.MAPPING;
        id = byUsername.get(ImportUsernames.key(chosen(user)));
        requireMappable(user, id == null ? null : accounts.get(id));
      }
      LocalAccount account = id == null ? null : Objects.requireNonNull(accounts.get(id));
      matches.put(user.id(), new UserMatch(user, id == null ? null : basis, account, List.of()));
      if (account != null) {
        reportDifferences(user, account);
      }
    }
  }

  private String chosen(SourceUser user) {
    return mapping.accounts().getOrDefault(user.id(), UserMapping.NEW_ACCOUNT);
  }

  /** A bot's token would give its holder the user's private rooms. */
  private void requireMappable(SourceUser user, @Nullable LocalAccount account)
      throws NothingToImportException {
    if (account == null || (account.bot() && user.type() != SourceUser.Type.BOT)) {
      throw new NothingToImportException(
          "Nothing was imported: the account %s in the user mapping %s. Correct the mapping."
              .formatted(
                  ReportText.printable(chosen(user)),
                  account == null ? "does not exist" : "is a bot"));
    }
  }

  private void findCandidates() throws NothingToImportException {
    List<SourceUser> open =
        unmatched()
            .filter(user -> user.isPerson() && !mapping.accounts().containsKey(user.id()))
            .toList();
    Set<UserId> taken =
        matches.keySet().stream()
            .flatMap(id -> Stream.ofNullable(userId(id)))
            .collect(Collectors.toSet());
    SimilarAccounts similar = new SimilarAccounts(store, open, taken);
    open.forEach(user -> matches.put(user.id(), new UserMatch(user, null, null, similar.of(user))));
    List<String> questions =
        matches.values().stream().filter(UserMatch::isUndecided).map(UserMatch::question).toList();
    if (!questions.isEmpty() && !ports.isDryRun()) {
      throw new NothingToImportException(
          ("Nothing was imported, because %,d of the users may already have an account. %s Name the"
                  + " account of each, or confirm a new one: in the web app's preview, or in the file"
                  + " that `kodama import --dry-run --map people.csv` writes.")
              .formatted(
                  questions.size(),
                  questions.stream().limit(MAX_EXAMPLES).collect(Collectors.joining(" "))));
    }
  }

  private void create(List<SourceUser> users) throws IOException {
    Map<String, UserId> created = newAccounts.create(users);
    Map<UserId, LocalAccount> accounts = store.findAccounts(created.values());
    List<UserMatch> done =
        users.stream()
            .filter(user -> created.containsKey(user.id()))
            .map(user -> new UserMatch(user, null, accounts.get(created.get(user.id())), List.of()))
            .toList();
    done.forEach(match -> matches.put(match.user().id(), match));
    save(done, true);
  }

  /**
   * @param fillsProfiles whether to set the job title, department and phone number where empty
   */
  private void save(List<UserMatch> batch, boolean fillsProfiles) {
    if (ports.isDryRun() || batch.isEmpty()) {
      return;
    }
    store.saveMatches(
        batch.stream().filter(match -> match.basis() != Basis.EARLIER_IMPORT).toList(),
        mapping.by(),
        ports.clock().instant());
    Map<UserId, Map<ProfileField, String>> details = new HashMap<>();
    batch.forEach(
        match ->
            details.put(Objects.requireNonNull(match.account()).userId(), match.user().details()));
    details.values().removeIf(Map::isEmpty);
    if (fillsProfiles && !details.isEmpty()) {
      ports.profiles().fillDetails(details);
    }
  }

  /** An account becomes invitable when its match is stored. */
  private List<UserMatch> withCurrentAccounts(List<UserMatch> batch) {
    Map<UserId, LocalAccount> accounts =
        store.findAccounts(
            batch.stream().flatMap(match -> Stream.ofNullable(userId(match.user().id()))).toList());
    return batch.stream()
        .map(
            match ->
                new UserMatch(
                    match.user(),
                    match.basis(),
                    match.account() == null ? null : accounts.get(match.account().userId()),
                    match.candidates()))
        .toList();
  }

  /** Notes where an existing account stays different from the user in the export or the mapping. */
  private void reportDifferences(SourceUser user, LocalAccount account) {
    if (account.deleted()) {
      return;
    }
    String chosen = ImportUsernames.key(chosen(user));
    if (!chosen.isEmpty() && !chosen.equals(ImportUsernames.key(account.username()))) {
      note("%s keeps the account %s of an earlier import, despite the mapping.", user, account);
    }
    if (user.isGuest() && !account.guest()) {
      note(
          "%s is a guest in the export. The existing account %s stays a full member.",
          user, account);
    }
    if (user.isAdmin() && !account.admin()) {
      note(
          "%s is an administrator in the export. The existing account %s is not promoted.",
          user, account);
    }
    if (user.isActive() && account.deactivated()) {
      note("%s is active in the export. The existing account %s stays deactivated.", user, account);
    }
  }

  private void note(String format, SourceUser user, LocalAccount account) {
    report.note(format.formatted(user.username(), account.username()));
  }
}
