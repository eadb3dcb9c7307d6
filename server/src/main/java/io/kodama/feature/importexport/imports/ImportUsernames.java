package io.kodama.feature.importexport.imports;

import io.kodama.core.auth.AccountRules;
import io.kodama.model.CodePoints;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses free usernames for new accounts, as close to the original ones as possible. */
final class ImportUsernames {

  private static final String FALLBACK = "user";

  /** Leaves room for a numeric suffix. */
  private static final int MAX_STEM_LENGTH = 56;

  private final ImportStore imports;
  private final ImportReport report;
  private final Set<String> taken = new HashSet<>();
  private final Map<String, Integer> suffixes = new HashMap<>();

  ImportUsernames(ImportStore imports, ImportReport report) {
    this.imports = imports;
    this.report = report;
  }

  /** Returns the form in which usernames are compared. */
  static String key(String username) {
    return AccountRules.username(username).orElse(username).toLowerCase(Locale.ROOT);
  }

  /** Returns usernames by source id. A user whose name is free always keeps it. */
  Map<String, String> choose(List<SourceUser> sourceUsers) {
    Map<String, String> names = new LinkedHashMap<>();
    sourceUsers.forEach(sourceUser -> names.put(sourceUser.id(), preferredName(sourceUser)));
    taken.addAll(imports.findTakenNames(names.values()));
    List<SourceUser> colliding =
        sourceUsers.stream()
            .filter(sourceUser -> !taken.add(key(preferredName(sourceUser))))
            .toList();
    for (SourceUser sourceUser : colliding) {
      String preferred = preferredName(sourceUser);
      String free = numbered(CodePoints.truncate(preferred, MAX_STEM_LENGTH));
      names.put(sourceUser.id(), free);
      if (!sourceUser.isDeleted() && !sourceUser.isUnknown()) {
        report.note("The username %s is taken; the new account is %s.".formatted(preferred, free));
      }
    }
    return names;
  }

  private String numbered(String stem) {
    String name;
    do {
      name = stem + "-" + (suffixes.merge(key(stem), 1, Integer::sum) + 1);
    } while (!taken.add(key(name)) || !imports.findTakenNames(List.of(name)).isEmpty());
    return name;
  }

  private static String preferredName(SourceUser sourceUser) {
    if (sourceUser.isDeleted()) {
      return "deleted-" + Integer.toUnsignedString(sourceUser.id().hashCode());
    }
    return Stream.of(
            sourceUser.username(), sanitize(sourceUser.username()), sanitize(sourceUser.name()))
        .flatMap(text -> AccountRules.newUsername(text).stream())
        .findFirst()
        .orElse(FALLBACK);
  }

  private static String sanitize(String text) {
    String dotted =
        CodePoints.truncate(text.strip(), 4 * MAX_STEM_LENGTH)
            .replaceAll("[^\\p{L}\\p{Nd}\\p{Mn}\\p{Mc}._-]+", ".");
    return CodePoints.truncate(dotted.replaceAll("^[^\\p{L}\\p{Nd}]+|[.]+$", ""), MAX_STEM_LENGTH);
  }
}
