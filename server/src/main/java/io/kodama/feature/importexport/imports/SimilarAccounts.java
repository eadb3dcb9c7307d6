package io.kodama.feature.importexport.imports;

import io.kodama.model.UserId;
import io.kodama.platform.db.NameSearchKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the accounts that may belong to a user of an export. Users choose their own names, so a
 * similar name is a reason to ask the administrator, and never a match.
 */
final class SimilarAccounts {

  private static final int MAX_PER_USER = 10;

  private final Map<String, List<LocalAccount>> byName = new HashMap<>();

  /**
   * @param taken the accounts of the export's other users
   */
  SimilarAccounts(ImportUserStore store, List<SourceUser> users, Set<UserId> taken) {
    Set<String> names = new HashSet<>();
    for (SourceUser user : users) {
      Stream.concat(names(user), words(user)).forEach(names::add);
    }
    for (Map.Entry<String, LocalAccount> found : store.findAccountsByName(names)) {
      if (!taken.contains(found.getValue().userId())) {
        byName.computeIfAbsent(found.getKey(), _ -> new ArrayList<>()).add(found.getValue());
      }
    }
  }

  /** An account without an email address needs to share only a given or family name. */
  List<LocalAccount> of(SourceUser user) {
    return Stream.concat(
            names(user).flatMap(this::named),
            words(user).flatMap(this::named).filter(account -> account.email() == null))
        .distinct()
        .limit(MAX_PER_USER)
        .toList();
  }

  private Stream<LocalAccount> named(String name) {
    return byName.getOrDefault(name, List.of()).stream();
  }

  private static Stream<String> names(SourceUser user) {
    String mailbox = user.validEmail().orElse("").replaceFirst("@.*", "");
    return Stream.concat(
        user.emailKey().stream(), searchKeys(user.username(), user.name(), mailbox));
  }

  private static Stream<String> words(SourceUser user) {
    return searchKeys(user.name()).flatMap(name -> Stream.of(name.split(" ")));
  }

  /** Ignores case, accents, punctuation and the spaces in Japanese names. */
  private static Stream<String> searchKeys(String... names) {
    return MentionPlaceholders.storable(NameSearchKey.of(names))
        .lines()
        .filter(line -> !line.isEmpty());
  }
}
