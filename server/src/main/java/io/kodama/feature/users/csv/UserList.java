package io.kodama.feature.users.csv;

import io.kodama.core.auth.AccountRules;
import io.kodama.core.store.ProfileDetails;
import io.kodama.core.store.ProfileField;
import io.kodama.feature.users.csv.CsvTable.Row;
import io.kodama.feature.users.csv.UserListColumns.Kind;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses a CSV user list. */
public final class UserList {

  /** The maximum number of users in a list. */
  public static final int MAX_USERS = 1_000;

  /** Additional rows allowed for headings and other non-user rows. */
  private static final int EXTRA_ROWS = 100;

  private static final Set<String> NO =
      Set.of("no", "false", "0", "0.0", "いいえ", "無効", "inactive", "disabled");
  private static final Set<String> YES = Set.of("yes", "true", "1", "1.0", "はい", "blocked");
  private static final Set<String> INACTIVE_STATUSES =
      Set.of(
          "deactivated",
          "inactive",
          "disabled",
          "suspended",
          "archived",
          "deleted",
          "退職",
          "無効",
          "停止");

  /** Names in the row of sums that a spreadsheet may have below its users. */
  private static final Set<String> TOTALS = Set.of("total", "totals", "sum", "合計", "総計", "計");

  /** The scripts of names that put the family name first. */
  private static final Pattern EAST_ASIAN =
      Pattern.compile("[\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsHangul}]");

  /** What copying an address from a web page or an email adds to it. */
  private static final Pattern COPY_ARTIFACTS = Pattern.compile("^mailto:|\\p{Cf}");

  /** Marks the sign-in name of a guest in Microsoft Entra, which is not an email address. */
  private static final String EXTERNAL = "#EXT#";

  private UserList() {}

  /** The reason why an entry is skipped. */
  public enum Reason {
    /** An earlier row has the same address. */
    DUPLICATE,
    DEACTIVATED,
    BOT,
    /** The email address is invalid. */
    BAD_ADDRESS,
    /** The row has neither a name nor an address. */
    NOBODY
  }

  /**
   * @param line the 1-based line in the file
   * @param leftOut null unless the entry is skipped
   * @param isGuest whether the list marks the user as a guest of the organization
   * @param details the profile fields that have a value
   */
  public record Entry(
      long line,
      String name,
      @Nullable String email,
      @Nullable Reason leftOut,
      boolean isGuest,
      Map<ProfileField, String> details) {

    /** Creates an entry that is not a guest. */
    public Entry(long line, String name, @Nullable String email, @Nullable Reason leftOut) {
      this(line, name, email, leftOut, false, Map.of());
    }
  }

  /** The result of parsing a list. */
  public sealed interface Result {
    record Users(CharsetDetector encoding, List<Entry> entries) implements Result {}

    /** The bytes are not text in any supported encoding, or not in the specified one. */
    record NotText() implements Result {}

    /** No row has headings that describe users. */
    record NoHeading() implements Result {}

    record TooMany() implements Result {}
  }

  /**
   * @param requestedEncoding the encoding, or null to detect it
   */
  public static Result parse(byte[] bytes, @Nullable CharsetDetector requestedEncoding) {
    CharsetDetector encoding =
        requestedEncoding == null ? CharsetDetector.of(bytes).orElse(null) : requestedEncoding;
    String text = encoding == null ? null : encoding.decode(bytes).orElse(null);
    if (encoding == null || text == null) {
      return new Result.NotText();
    }
    record Candidate(CsvTable table, UserListColumns columns) {}
    Optional<Candidate> best =
        CsvTable.SEPARATORS.stream()
            .map(separator -> CsvTable.read(text, separator, MAX_USERS + EXTRA_ROWS))
            .flatMap(
                table ->
                    UserListColumns.find(table).stream().map(found -> new Candidate(table, found)))
            .max(Comparator.comparingInt(candidate -> candidate.columns().size()));
    if (best.isEmpty()) {
      return new Result.NoHeading();
    }
    UserListColumns columns = best.get().columns();
    List<Row> rows = best.get().table().rows();
    List<Row> userRows = rows.subList(columns.heading + 1, rows.size());
    return userRows.size() > MAX_USERS
        ? new Result.TooMany()
        : new Result.Users(encoding, entries(userRows, columns));
  }

  private static List<Entry> entries(List<Row> rows, UserListColumns columns) {
    Set<String> seen = new HashSet<>();
    List<Entry> entries = new ArrayList<>(rows.size());
    for (Row row : rows) {
      entries.add(entry(row, columns, seen));
    }
    return entries;
  }

  private static Entry entry(Row row, UserListColumns columns, Set<String> seen) {
    // Some lists use the email address as the username.
    String rawAddress =
        Stream.of(Kind.EMAIL, Kind.PRINCIPAL, Kind.USERNAME)
            .flatMap(kind -> columns.allValues(row, kind))
            .filter(text -> text.indexOf('@') >= 0 || text.indexOf('＠') >= 0)
            .filter(text -> !text.contains(EXTERNAL))
            .findFirst()
            .orElse(columns.firstValue(row, Kind.EMAIL));
    String email =
        AccountRules.email(COPY_ARTIFACTS.matcher(rawAddress).replaceAll("")).orElse(null);
    String name = name(row, columns);
    Reason reason = skipReason(row, columns, name, rawAddress, email);
    if (reason == null && email != null && !seen.add(email.toLowerCase(Locale.ROOT))) {
      reason = Reason.DUPLICATE;
    }
    return new Entry(
        row.line(),
        name,
        email,
        reason,
        isGuest(row, columns),
        ProfileDetails.collect(field -> columns.firstValue(row, kindOf(field))));
  }

  private static Kind kindOf(ProfileField field) {
    return switch (field) {
      case JOB_TITLE -> Kind.JOB_TITLE;
      case DEPARTMENT -> Kind.DEPARTMENT;
      case PHONE -> Kind.PHONE;
    };
  }

  /** Slack has "Multi-Channel Guest" and "Single-Channel Guest"; Entra has "Guest". */
  private static boolean isGuest(Row row, UserListColumns columns) {
    String words = word(row, columns, Kind.STATUS) + " " + word(row, columns, Kind.TYPE);
    return words.contains("guest")
        || words.contains("ゲスト")
        || columns.firstValue(row, Kind.PRINCIPAL).contains(EXTERNAL);
  }

  /** Returns a cell in lower case and without full-width forms. */
  private static String word(Row row, UserListColumns columns, Kind kind) {
    return Normalizer.normalize(columns.firstValue(row, kind), Normalizer.Form.NFKC)
        .toLowerCase(Locale.ROOT);
  }

  private static String name(Row row, UserListColumns columns) {
    String family = columns.firstValue(row, Kind.FAMILY);
    String given = columns.firstValue(row, Kind.GIVEN);
    boolean isFamilyFirst = EAST_ASIAN.matcher(family + given).find();
    String both = (isFamilyFirst ? family + " " + given : given + " " + family).strip();
    return Stream.of(
            columns.firstValue(row, Kind.NAME), both, columns.firstValue(row, Kind.USERNAME))
        .filter(text -> !text.isEmpty())
        .findFirst()
        .map(text -> Normalizer.normalize(text, Normalizer.Form.NFC))
        .orElse("");
  }

  private static @Nullable Reason skipReason(
      Row row, UserListColumns columns, String name, String rawAddress, @Nullable String email) {
    String status = word(row, columns, Kind.STATUS);
    if (status.equals("bot")) {
      return Reason.BOT;
    }
    if (INACTIVE_STATUSES.contains(status)
        || NO.contains(word(row, columns, Kind.ENABLED))
        || YES.contains(word(row, columns, Kind.BLOCKED))) {
      return Reason.DEACTIVATED;
    }
    if (email == null && !rawAddress.isEmpty()) {
      return Reason.BAD_ADDRESS;
    }
    boolean isName =
        name.codePoints().anyMatch(Character::isLetterOrDigit)
            && !TOTALS.contains(name.toLowerCase(Locale.ROOT));
    return !isName && email == null ? Reason.NOBODY : null;
  }
}
