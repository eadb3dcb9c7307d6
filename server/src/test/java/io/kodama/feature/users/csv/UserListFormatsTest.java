package io.kodama.feature.users.csv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.InputMutator;
import io.kodama.core.store.ProfileField;
import io.kodama.feature.users.csv.UserList.Entry;
import io.kodama.feature.users.csv.UserList.Reason;
import io.kodama.feature.users.csv.UserList.Result;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests user lists from Google Workspace, Microsoft Entra, Slack and spreadsheets. */
@Tag("system")
class UserListFormatsTest {

  private static List<Entry> entries(byte[] file) {
    return UserList.parse(file, null) instanceof Result.Users(_, List<Entry> entries)
        ? entries
        : List.of();
  }

  private static List<Entry> entries(String text) {
    return entries(text.getBytes(UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '\'',
      textBlock =
          """
          First Name [Required],Last Name [Required],Email Address [Required] → Lou,Heath,lou@a.example → Lou Heath → lou@a.example
          First Name,Last Name,Email → ゆず,柚木,yuzu@a.example → 柚木 ゆず → yuzu@a.example
          First Name,Last Name,Email → 민준,김,kim@a.example → 김 민준 → kim@a.example
          userPrincipalName,displayName,mail → yuzu@a.example,ゆず, → ゆず → yuzu@a.example
          userPrincipalName,displayName,mail → y@t.example,ゆず,yuzu@a.example → ゆず → yuzu@a.example
          username,email,fullname,displayname → ivy,ivy@a.example,,Ivy B → Ivy B → ivy@a.example
          Name,Manager (email),Email Address → Ivy,boss@a.example,ivy@a.example → Ivy → ivy@a.example
          Name,Email,Email (manager) → Ivy,,boss@a.example → Ivy →
          氏名（カナ）,氏名,メール（必須） → モリ,森,mori@a.example → 森 → mori@a.example
          name,email → Rene\u0301e,mailto:r@a.example\u200B → Renée → r@a.example
          email, name → ivy@a.example, "Brook, Ivy" → Brook, Ivy → ivy@a.example
          """)
  void shouldFindTheNameAndAddress(String heading, String row, String name, String email) {
    assertThat(entries(heading + "\n" + row)).containsExactly(new Entry(2, name, email, null));
  }

  @Test
  void shouldReadProfileFields() {
    assertThat(entries("メール,役職,部署,電話番号\na@a.example,部長,営業部,03-1234\nb@a.example,,,"))
        .extracting(Entry::details)
        .containsExactly(
            Map.of(
                ProfileField.JOB_TITLE,
                "部長",
                ProfileField.DEPARTMENT,
                "営業部",
                ProfileField.PHONE,
                "03-1234"),
            Map.of());
  }

  @Test
  void shouldMarkGuests() {
    assertThat(entries("email,status\na@a.example,Member\nb@a.example,Single-Channel Guest"))
        .extracting(Entry::isGuest)
        .containsExactly(false, true);
    assertThat(
            entries(
                """
                userPrincipalName,displayName,mail,userType
                a@a.example,A,,Guest
                b_v.example#EXT#@a.example,B,,
                """))
        .containsExactly(
            new Entry(2, "A", "a@a.example", null, true, null, Map.of()),
            new Entry(3, "B", null, null, true, null, Map.of()));
  }

  @Test
  void shouldNotLetUnclosedQuoteConsumeOtherRows() {
    assertThat(entries("name,email\n\"Ash, Jo\",j@a.example\n\"Ivy,i@a.example\nLou,l@a.example\n"))
        .containsExactly(
            new Entry(2, "Ash, Jo", "j@a.example", null),
            new Entry(3, "Ivy", "i@a.example", null),
            new Entry(4, "Lou", "l@a.example", null));
  }

  @Test
  void shouldSkipRowsBelowTable() {
    assertThat(entries("name,email\nIvy,i@a.example\nTotal,\n```\n"))
        .extracting(Entry::leftOut)
        .containsExactly(null, Reason.NOBODY, Reason.NOBODY);
  }

  @Test
  void shouldReturnOnlyValidDistinctAddressesOfADamagedList() {
    byte[] list =
        "氏名,mail,status\r\n\"森, 花\",h@a.example,Member\r\nIvy,i@a.example,\r\n".getBytes(UTF_8);
    Fuzz.forEachSeed(
        random -> {
          List<Entry> entries = entries(InputMutator.mutateBytes(random, list));

          assertThat(entries).extracting(Entry::line).isSorted().doesNotHaveDuplicates();
          assertThat(entries)
              .filteredOn(entry -> entry.leftOut() == null && entry.email() != null)
              .extracting(Entry::email)
              .doesNotHaveDuplicates()
              .allSatisfy(email -> assertThat(email).matches("[^@\\s]+@[^@\\s]+"));
        });
  }

  @Test
  void shouldReadRepetitionsInLinearTime() {
    List<String> tokens = List.of(",", "\"", "\n", " ", "(", "mail,", "\u0301\u0316");
    Fuzz.forEachRepetition(tokens, 300_000, UserListFormatsTest::entries);
    Fuzz.forEachRepetition(tokens, 300_000, text -> entries("name,status\n" + text + "," + text));
  }
}
