package io.kodama.feature.users.csv;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.SeededProperty;
import io.kodama.feature.users.csv.UserList.Entry;
import io.kodama.feature.users.csv.UserList.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a user list is either read correctly or rejected with the encoding to choose. */
class UserListEncodingTest {

  /** Includes text whose CP932 bytes are valid in UTF-8 (茉由, ﾐｷ) or contain a backslash (ソ, 能). */
  private static final List<String> PARTS =
      List.of("髙", "①", "﨑", "㈱", "林", "森野", "茉由", "ﾐｷ", "ソ", "能", "さん", "～", "Kai", "x");

  private static List<String> names(Result result) {
    assertThat(result).isInstanceOf(Result.Users.class);
    return ((Result.Users) result).entries().stream().map(Entry::name).toList();
  }

  private static void assertRejected(byte[] file, long line) {
    assertThat(UserList.parse(file, null))
        .isInstanceOfSatisfying(
            Result.NotText.class,
            rejected ->
                assertThat(rejected.reason()).contains("line " + line + " ", "cp932", "cp1252"));
  }

  private static String japaneseName(Random random) {
    return Fuzz.randomText(random, PARTS, 1)
        + Fuzz.pick(random, List.of("髙", "髙①", "a①"))
        + Fuzz.randomText(random, PARTS, 2);
  }

  @Test
  void shouldNeverMisreadTheCsvOfJapaneseExcel() {
    SeededProperty.check(
        random -> {
          List<String> names = new ArrayList<>();
          int rows = Fuzz.pick(random, List.of(1, 1, 2, 2, 5, 900));
          int japaneseRow = random.nextInt(rows);
          boolean isMostlyAscii = random.nextBoolean();
          StringBuilder csv = new StringBuilder(isMostlyAscii ? "name,email" : "氏名,メール");
          for (int row = 0; row < rows; row++) {
            names.add(isMostlyAscii && row != japaneseRow ? "Ann Lee" : japaneseName(random));
            csv.append("\r\n%s,u%d@a.example".formatted(names.getLast(), row));
          }
          byte[] file = csv.toString().getBytes(ImportEncoding.CP932.charset());

          assertRejected(file, isMostlyAscii ? japaneseRow + 2 : 1);
          assertThat(names(UserList.parse(file, ImportEncoding.CP932))).isEqualTo(names);
        });
  }

  @ParameterizedTest
  @CsvSource({"Jürgen Müller, CP1252", "Andrés, CP1252", "林, CP932", "Kaiさん, CP932"})
  void shouldReadALegacyEncodingOnlyIfItIsChosen(String name, ImportEncoding encoding) {
    byte[] file = ("name,email\n" + name + ",a@a.example").getBytes(encoding.charset());

    assertRejected(file, 2);
    assertThat(names(UserList.parse(file, encoding))).containsExactly(name);
  }

  @Test
  void shouldReadBothCodesThatWindowsHasForTheSameKanji() {
    for (byte[] code : List.of(new byte[] {-5, -4}, new byte[] {-18, -32})) {
      byte[] file = "email,name\na@a.example,..".getBytes(ImportEncoding.CP932.charset());
      System.arraycopy(code, 0, file, file.length - 2, 2);

      assertRejected(file, 2);
      assertThat(names(UserList.parse(file, ImportEncoding.CP932))).containsExactly("髙");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"UTF_8", "UTF_16LE", "UTF_16BE"})
  void shouldPreferAByteOrderMarkToTheChoice(ImportEncoding encoding) {
    byte[] file = "\uFEFFname,email\n髙橋①,a@a.example".getBytes(encoding.charset());

    assertThat(names(UserList.parse(file, ImportEncoding.CP1252))).containsExactly("髙橋①");
  }
}
