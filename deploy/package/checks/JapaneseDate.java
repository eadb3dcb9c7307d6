import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.Locale;

/** Exits with 1 on a Java runtime that lacks the locale data for the dates in Japanese email. */
final class JapaneseDate {

  public static void main(String[] arguments) {
    var format = DateTimeFormatter.ofLocalizedDate(FormatStyle.LONG).withLocale(Locale.JAPAN);
    System.exit(format.format(LocalDate.of(2026, 5, 4)).equals("2026年5月4日") ? 0 : 1);
  }
}
