package io.kodama.feature.importexport.imports;

import io.kodama.core.auth.AccountRules;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses free usernames for new accounts, as close to the original ones as possible. */
final class Usernames {

  private static final String FALLBACK = "user";

  /** Leaves room for a numeric suffix. */
  private static final int MAX_STEM = 56;

  private final ImportStore imports;
  private final Report report;
  private final Set<String> taken = new HashSet<>();
  private final Map<String, Integer> suffixes = new HashMap<>();

  Usernames(ImportStore imports, Report report) {
    this.imports = imports;
    this.report = report;
  }

  /** Returns the form in which usernames are compared. */
  static String key(String username) {
    return AccountRules.username(username).orElse(username).toLowerCase(Locale.ROOT);
  }

  /** Returns usernames by source id. A user whose name is free always keeps it. */
  Map<String, String> choose(List<SourcePerson> people) {
    Map<String, String> names = new LinkedHashMap<>();
    people.forEach(person -> names.put(person.id(), wanted(person)));
    taken.addAll(imports.byName(names.values()).keySet());
    List<SourcePerson> colliding =
        people.stream().filter(person -> !taken.add(key(wanted(person)))).toList();
    for (SourcePerson person : colliding) {
      String wanted = wanted(person);
      String free = numbered(cut(wanted, MAX_STEM));
      names.put(person.id(), free);
      if (!person.isDeleted()) {
        report.note("The username %s is taken; the new account is %s.".formatted(wanted, free));
      }
    }
    return names;
  }

  private String numbered(String stem) {
    String name;
    do {
      name = stem + "-" + (suffixes.merge(key(stem), 1, Integer::sum) + 1);
    } while (!taken.add(key(name)) || !imports.byName(List.of(name)).isEmpty());
    return name;
  }

  private static String wanted(SourcePerson person) {
    if (person.isDeleted()) {
      return "deleted-" + Integer.toUnsignedString(person.id().hashCode());
    }
    return Stream.of(person.username(), plain(person.username()), plain(person.name()))
        .flatMap(text -> AccountRules.newUsername(text).stream())
        .findFirst()
        .orElse(FALLBACK);
  }

  private static String plain(String text) {
    String dotted =
        cut(text.strip(), 4 * MAX_STEM).replaceAll("[^\\p{L}\\p{Nd}\\p{Mn}\\p{Mc}._-]+", ".");
    return cut(dotted.replaceAll("^[^\\p{L}\\p{Nd}]+|[.]+$", ""), MAX_STEM);
  }

  /** Truncates text to the given number of code points. */
  static String cut(String text, int longest) {
    return text.codePointCount(0, text.length()) <= longest
        ? text
        : text.substring(0, text.offsetByCodePoints(0, longest));
  }
}
