import io.kodama.model.i18n.TextKey;
import io.kodama.platform.i18n.Language;
import io.kodama.platform.i18n.Languages;
import java.time.LocalDate;

/** Fails if the package lacks the locale data of the JDK or of ICU that the server reads. */
final class LocaleData {

  public static void main(String[] arguments) {
    LocalDate date = LocalDate.of(2026, 5, 4);
    for (Language language : Languages.ALL) {
      require(!language.date(date).equals("2026 May 4"), "dates in " + language.tag());
      require(language.regionalTag().matches("\\w+-\\w+"), "the region of " + language.tag());
    }
    require(Languages.match("ja").date(date).equals("2026年5月4日"), "Japanese dates");
    require(Languages.ENGLISH.text(TextKey.PUSH_IN_ROOMS, 1).endsWith("room"), "plural rules");
  }

  private static void require(boolean isPresent, String data) {
    if (!isPresent) {
      throw new AssertionError("The package has no data for " + data);
    }
  }
}
