package io.kodama.feature.users.csv;

import io.kodama.core.auth.AccountRules;
import io.kodama.core.store.ProfileDetails;
import io.kodama.core.store.ProfileField;
import io.kodama.feature.users.csv.CsvTable.Row;
import io.kodama.feature.users.csv.RowStatus.State;
import io.kodama.feature.users.csv.UserListColumns.Kind;
import io.kodama.platform.runtime.StrictText;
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

  /** Names in the row of sums that a spreadsheet may have below its users. */
  private static final Set<String> TOTALS = Set.of("total", "totals", "sum", "合計", "総計", "計");

  /** The scripts of names that put the family name first. */
  private static final Pattern EAST_ASIAN =
      Pattern.compile("[\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsHangul}]");

  /** What copying an address from a web page or an email adds to it. */
  private static final Pattern COPY_ARTIFACTS = Pattern.compile("^mailto:|\\p{Cf}");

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
    NOBODY,
    /** The row is valid, but an administrator must decide whether its user is active. */
    UNKNOWN_STATUS
  }

  /**
   * @param line the 1-based line in the file
   * @param leftOut null unless the entry is skipped
   * @param isGuest whether the list marks the user as a guest of the organization
   * @param unknownStatus the heading and text of the cell that caused {@code UNKNOWN_STATUS}
   * @param details the profile fields that have a value
   */
  public record Entry(
      long line,
      String name,
      @Nullable String email,
      @Nullable Reason leftOut,
      boolean isGuest,
      @Nullable String unknownStatus,
      Map<ProfileField, String> details) {

    /** Creates an entry that is not a guest. */
    public Entry(long line, String name, @Nullable String email, @Nullable Reason leftOut) {
      this(line, name, email, leftOut, false, null, Map.of());
    }
  }

  /** The result of parsing a list. */
  public sealed interface Result {
    record Users(ImportEncoding encoding, List<Entry> entries) implements Result {}

    /** The bytes are not text in the encoding. The reason names the encodings to choose. */
    record NotText(String reason) implements Result {}

    /** No row has headings that describe users. */
    record NoHeading() implements Result {}

    record TooMany() implements Result {}
  }

  /**
   * @param chosen the encoding of a list without a byte order mark; null for UTF-8
   */
  public static Result parse(byte[] bytes, @Nullable ImportEncoding chosen) {
    ImportEncoding encoding = ImportEncoding.of(bytes, chosen);
    String text;
    try {
      text = StrictText.decode(bytes, encoding.charset());
    } catch (IllegalArgumentException e) {
      return new Result.NotText(e.getMessage() + ImportEncoding.ADVICE);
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
            .filter(text -> !RowStatus.isExternalName(text))
            .findFirst()
            .orElse(columns.firstValue(row, Kind.EMAIL));
    String email =
        AccountRules.email(COPY_ARTIFACTS.matcher(rawAddress).replaceAll("")).orElse(null);
    String name = name(row, columns);
    RowStatus status = RowStatus.of(row, columns);
    Reason reason = skipReason(status.state(), name, rawAddress, email);
    if (reason == null && email != null && !seen.add(email.toLowerCase(Locale.ROOT))) {
      reason = Reason.DUPLICATE;
    }
    if (reason == null && status.state() == State.UNKNOWN) {
      reason = Reason.UNKNOWN_STATUS;
    }
    return new Entry(
        row.line(),
        name,
        email,
        reason,
        status.isGuest(),
        reason == Reason.UNKNOWN_STATUS ? status.unknownCell() : null,
        ProfileDetails.collect(field -> columns.firstValue(row, kindOf(field))));
  }

  private static Kind kindOf(ProfileField field) {
    return switch (field) {
      case JOB_TITLE -> Kind.JOB_TITLE;
      case DEPARTMENT -> Kind.DEPARTMENT;
      case PHONE -> Kind.PHONE;
    };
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
      State state, String name, String rawAddress, @Nullable String email) {
    if (state == State.BOT) {
      return Reason.BOT;
    }
    if (state == State.DEACTIVATED) {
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
