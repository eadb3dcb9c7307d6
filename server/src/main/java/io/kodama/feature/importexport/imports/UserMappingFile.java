package io.kodama.feature.importexport.imports;

import io.kodama.platform.runtime.StrictText;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVPrinter;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;

/**
 * The CSV file that maps source users to accounts. A dry run writes it. Its last column has the
 * matching account, nothing for a new account, or a question mark that the administrator replaces.
 */
public final class UserMappingFile {

  private static final String UNDECIDED = "?";
  private static final String ID = "id";
  private static final String ACCOUNT = "account";
  private static final String GUEST = "guest";
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  /** Leading characters that a spreadsheet treats as the start of a formula. */
  private static final String FORMULA_PREFIXES = "=+-@\t\r";

  private UserMappingFile() {}

  /** Returns the accounts of a {@link UserMapping}. */
  public static Map<String, String> read(Path file) throws IOException {
    Map<String, String> accounts = new HashMap<>();
    CSVFormat format = CSVFormat.DEFAULT.builder().setTrim(true).get();
    try (CSVParser rows = CSVParser.parse(readText(file), format)) {
      int id = -1;
      int account = -1;
      for (CSVRecord row : rows) {
        if (id < 0) {
          for (int column = 0; column < row.size(); column++) {
            String heading = unescape(row.get(column)).toLowerCase(Locale.ROOT);
            id = heading.equals(ID) ? column : id;
            account = heading.equals(ACCOUNT) ? column : account;
          }
          if (id < 0 || account < 0) {
            throw new IOException(file + " must have a header row with the columns id and account");
          }
        } else if (row.size() > Math.max(id, account) && !row.get(account).equals(UNDECIDED)) {
          accounts.put(unescape(row.get(id)), unescape(row.get(account)));
        }
      }
    }
    return accounts;
  }

  private static String readText(Path file) throws IOException {
    try {
      return StrictText.decode(Files.readAllBytes(file));
    } catch (IllegalArgumentException e) {
      throw new IOException(file + ": " + e.getMessage(), e);
    }
  }

  private static String unescape(String cell) {
    return cell.startsWith("'") ? cell.substring(1) : cell;
  }

  public static void write(Path file, Collection<UserMatch> mappings) throws IOException {
    try (Writer out = Files.newBufferedWriter(file);
        CSVPrinter rows = new CSVPrinter(out, CSVFormat.EXCEL)) {
      out.write(BYTE_ORDER_MARK); // without it, Excel assumes another encoding
      boolean hasGuests = mappings.stream().anyMatch(UserMappingFile::isGuest);
      print(
          rows,
          hasGuests ? GUEST : null,
          ACCOUNT,
          ID,
          "name",
          "username",
          "email",
          "similar accounts");
      for (UserMatch line : mappings) {
        SourceUser person = line.user();
        print(
            rows,
            hasGuests ? (isGuest(line) ? GUEST : "") : null,
            accountCell(line),
            person.id(),
            person.name(),
            person.username(),
            person.email() == null ? "" : person.email(),
            String.join(" ", line.candidateNames()));
      }
    }
  }

  private static String accountCell(UserMatch line) {
    LocalAccount account = line.account();
    if (line.isUndecided()) {
      return UNDECIDED;
    }
    return account == null || account.deleted() ? UserMapping.NEW_ACCOUNT : account.username();
  }

  private static boolean isGuest(UserMatch line) {
    return line.user().type() == SourceUser.Type.GUEST;
  }

  /**
   * @param guest null if the file has no such column; the account is always the last column
   */
  private static void print(
      CSVPrinter rows, @Nullable String guest, String account, String... first) throws IOException {
    rows.printRecord(
        Stream.of(Stream.of(first), Stream.ofNullable(guest), Stream.of(account))
            .flatMap(cells -> cells)
            .map(UserMappingFile::escapeFormula)
            .toList());
  }

  private static String escapeFormula(String text) {
    return !text.isEmpty() && FORMULA_PREFIXES.indexOf(text.charAt(0)) >= 0 ? "'" + text : text;
  }
}
