package io.kodama.feature.users.csv;

import io.kodama.feature.users.csv.CsvTable.Row;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Identifies the columns of a user list by their headings. */
final class UserListColumns {

  /** The user attribute that a column holds. */
  enum Kind {
    EMAIL,
    /** The sign-in name in Microsoft Entra, which is usually the email address too. */
    PRINCIPAL,
    USERNAME,
    NAME,
    FAMILY,
    GIVEN,
    STATUS,
    TYPE,
    ENABLED,
    BLOCKED,
    JOB_TITLE,
    DEPARTMENT,
    PHONE
  }

  /** Lists of other things have such columns too, so they do not identify a user list. */
  private static final Set<Kind> PROFILE_KINDS =
      Set.of(Kind.JOB_TITLE, Kind.DEPARTMENT, Kind.PHONE);

  /** The recognized headings of each attribute, best first. */
  private static final Map<Kind, List<String>> HEADINGS =
      Map.ofEntries(
          Map.entry(
              Kind.EMAIL,
              List.of(
                  "email",
                  "emailaddress",
                  "mail",
                  "mailaddress",
                  "primaryemail",
                  "メールアドレス",
                  "メール",
                  "eメール",
                  "電子メール",
                  "email1value",
                  "アドレス")),
          Map.entry(Kind.PRINCIPAL, List.of("userprincipalname", "ユーザープリンシパル名")),
          Map.entry(
              Kind.USERNAME,
              List.of("username", "login", "account", "ユーザー名", "ユーザ名", "アカウント", "アカウント名", "ログイン名")),
          Map.entry(
              Kind.NAME,
              List.of(
                  "fullname",
                  "name",
                  "氏名",
                  "名前",
                  "お名前",
                  "フルネーム",
                  "displayname",
                  "表示名",
                  "担当者名",
                  "社員名")),
          Map.entry(
              Kind.FAMILY, List.of("surname", "familyname", "lastname", "姓", "苗字", "名字", "氏")),
          Map.entry(Kind.GIVEN, List.of("givenname", "firstname", "名")),
          Map.entry(
              Kind.JOB_TITLE,
              List.of("jobtitle", "employeetitle", "title", "position", "役職", "役職名", "肩書", "肩書き")),
          Map.entry(Kind.DEPARTMENT, List.of("department", "部署", "部署名", "部門", "所属")),
          Map.entry(
              Kind.PHONE,
              List.of(
                  "phone",
                  "phonenumber",
                  "workphone",
                  "officephone",
                  "businessphone",
                  "telephonenumber",
                  "telephone",
                  "tel",
                  "電話番号",
                  "電話",
                  "会社電話")),
          Map.entry(Kind.STATUS, List.of("status", "ステータス", "状態")),
          Map.entry(Kind.TYPE, List.of("usertype", "accounttype", "ユーザーの種類")),
          Map.entry(Kind.ENABLED, List.of("accountenabled", "enabled", "active", "有効")),
          Map.entry(Kind.BLOCKED, List.of("blocksignin", "blocked", "サインインのブロック", "無効")));

  /**
   * The number of rows searched for the header row. A title, a date or a version may precede it.
   */
  private static final int MAX_PREAMBLE_ROWS = 20;

  /** In characters. A longer cell is not a heading. */
  private static final int MAX_HEADING_LENGTH = 200;

  /** A heading with a remark or a technical name in brackets, as in {@code Name [displayName]}. */
  private static final Pattern BRACKETED = Pattern.compile("([^\\[(]*+)[\\[(]([^\\])]*+)[\\])].*");

  private static final Pattern IGNORED = Pattern.compile("[\\s\\p{Cf}_*:.・-]+|必須$");

  /** How a heading matches, best first. {@code Name} beats {@code Name (kana)}. */
  private enum Fit {
    WHOLE,
    BEFORE_BRACKETS,
    IN_BRACKETS
  }

  private record Match(Fit fit, int rank, int column) {}

  /** For each kind, its columns in the order in which they are tried. */
  private final Map<Kind, List<Integer>> columnsByKind;

  /** The index of the header row. */
  final int heading;

  private UserListColumns(int heading, Map<Kind, List<Integer>> columnsByKind) {
    this.heading = heading;
    this.columnsByKind = columnsByKind;
  }

  /** Finds the first row whose headings describe users. Returns empty if there is none. */
  static Optional<UserListColumns> find(CsvTable table) {
    List<Row> rows = table.rows();
    for (int i = 0; i < Math.min(rows.size(), MAX_PREAMBLE_ROWS); i++) {
      UserListColumns columns = new UserListColumns(i, matchColumns(rows.get(i)));
      if (columns.describesUsers()) {
        return Optional.of(columns);
      }
    }
    return Optional.empty();
  }

  private boolean describesUsers() {
    boolean named = has(Kind.NAME) || (has(Kind.FAMILY) && has(Kind.GIVEN));
    return has(Kind.EMAIL)
        || has(Kind.PRINCIPAL)
        || (named
            && columnsByKind.keySet().stream().filter(kind -> !PROFILE_KINDS.contains(kind)).count()
                > 1)
        || has(Kind.USERNAME);
  }

  private static Map<Kind, List<Integer>> matchColumns(Row row) {
    Map<Kind, List<Match>> matches = new EnumMap<>(Kind.class);
    for (int column = 0; column < row.cells().size(); column++) {
      for (var word : words(row.cells().get(column)).entrySet()) {
        for (Kind kind : Kind.values()) {
          int rank = HEADINGS.getOrDefault(kind, List.of()).indexOf(word.getValue());
          if (rank >= 0) {
            matches
                .computeIfAbsent(kind, _ -> new ArrayList<>())
                .add(new Match(word.getKey(), rank, column));
          }
        }
      }
    }
    Map<Kind, List<Integer>> columnsByKind = new EnumMap<>(Kind.class);
    matches.forEach((kind, found) -> columnsByKind.put(kind, ranked(found)));
    return columnsByKind;
  }

  /**
   * Only exact headings serve as fallbacks for the best one: {@code Email (manager)} belongs to
   * another user.
   */
  private static List<Integer> ranked(List<Match> matches) {
    matches.sort(Comparator.comparing(Match::fit).thenComparingInt(Match::rank));
    return matches.stream()
        .filter(match -> match.equals(matches.getFirst()) || match.fit() == Fit.WHOLE)
        .map(Match::column)
        .toList();
  }

  /** Returns the words of a heading without regard to width, case and separators. */
  private static Map<Fit, String> words(String heading) {
    if (heading.length() > MAX_HEADING_LENGTH) {
      return Map.of();
    }
    String text = Normalizer.normalize(heading, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    Matcher parts = BRACKETED.matcher(text);
    return parts.matches()
        ? Map.of(Fit.BEFORE_BRACKETS, word(parts.group(1)), Fit.IN_BRACKETS, word(parts.group(2)))
        : Map.of(Fit.WHOLE, word(text));
  }

  private static String word(String text) {
    return IGNORED.matcher(text).replaceAll("");
  }

  boolean has(Kind kind) {
    return columnsByKind.containsKey(kind);
  }

  int size() {
    return columnsByKind.size();
  }

  /** Returns the first cell of this kind that is not empty, or "". */
  String firstValue(Row row, Kind kind) {
    return allValues(row, kind).findFirst().orElse("");
  }

  /** Returns the cells of this kind that are not empty, best first. */
  Stream<String> allValues(Row row, Kind kind) {
    return columnsByKind.getOrDefault(kind, List.of()).stream()
        .map(row::cell)
        .filter(cell -> !cell.isEmpty());
  }
}
