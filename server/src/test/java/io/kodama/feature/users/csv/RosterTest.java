package io.kodama.feature.users.csv;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Seeds;
import io.kodama.feature.users.csv.Roster.Entry;
import io.kodama.feature.users.csv.Roster.Reason;
import io.kodama.feature.users.csv.Roster.Result;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests parsing user lists as office software saves them. */
class RosterTest {

  private static final List<String> NAMES =
      List.of("髙森 こだま", "青空 ひなた", "Kai Moss", "戸﨑, しずく", "\"まる\" 森野", "第①係\r\n係長", "ソ能表 十");

  private static <T> T one(List<T> of, Random random) {
    return of.get(random.nextInt(of.size()));
  }

  private static String quoted(String cell, char separator) {
    boolean plain = cell.chars().noneMatch(c -> c == '"' || c == separator || c == '\r');
    return plain ? cell : "\"" + cell.replace("\"", "\"\"") + "\"";
  }

  /** Writes a user list in a random format and encoding, and returns the expected entries. */
  private static List<Entry> save(Random random, ByteArrayOutputStream file) {
    char separator = one(Table.SEPARATORS, random);
    List<String> lines = new ArrayList<>();
    if (random.nextBoolean()) {
      lines.add("社員名簿（2026年4月）" + separator + separator);
    }
    lines.add(
        String.join(
            "" + separator, "社員番号", "氏名", one(List.of("メールアドレス", "E-mail", "ＭＡＩＬ"), random)));
    List<Entry> people = new ArrayList<>();
    for (int i = 0; i < 1 + random.nextInt(8); i++) {
      while (random.nextInt(4) == 0) {
        lines.add("" + separator + separator);
      }
      String name = one(NAMES, random);
      String email = random.nextInt(5) == 0 ? null : "p" + i + "@office.example";
      String typed = email == null ? "" : random.nextBoolean() ? email : wide(email);
      long line = 1 + String.join("\r\n", lines).lines().count();
      lines.add(String.join("" + separator, "00" + i, quoted(name, separator), typed));
      people.add(new Entry(line, name.replace("\r\n", " "), email, null));
    }
    String text = String.join("\r\n", lines) + (random.nextBoolean() ? "\r\n" : "");
    file.writeBytes(encoded(text, random.nextInt(4)));
    return people;
  }

  private static String wide(String text) {
    return text.codePoints()
        .mapToObj(c -> Character.toString(c + 0xFEE0))
        .collect(Collectors.joining());
  }

  private static byte[] encoded(String text, int how) {
    return switch (how) {
      case 0 -> text.getBytes(StandardCharsets.UTF_8);
      case 1 -> ("\uFEFF" + text).getBytes(StandardCharsets.UTF_8);
      case 2 -> ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE);
      default -> text.getBytes(Charset.forName("windows-31j"));
    };
  }

  @Test
  void shouldFindTheSamePeopleHoweverTheListIsSaved() {
    Seeds.each(
        random -> {
          ByteArrayOutputStream file = new ByteArrayOutputStream();
          List<Entry> people = save(random, file);
          assertThat(Roster.read(file.toByteArray(), null))
              .isInstanceOfSatisfying(
                  Result.People.class, found -> assertThat(found.entries()).isEqualTo(people));
        });
  }

  @Test
  void shouldReadNonsenseWithoutFailing() {
    Seeds.each(
        random -> {
          ByteArrayOutputStream bytes = new ByteArrayOutputStream();
          bytes.writeBytes("mail,name\n".getBytes(StandardCharsets.UTF_8));
          byte[] noise = new byte[random.nextInt(200)];
          random.nextBytes(noise);
          bytes.writeBytes(noise);
          bytes.writeBytes("\",;\n\"\"x\"".getBytes(StandardCharsets.UTF_8));
          assertThat(Roster.read(bytes.toByteArray(), null)).isNotNull();
        });
  }

  private static List<Entry> people(String text) {
    return Roster.read(text.getBytes(StandardCharsets.UTF_8), null)
            instanceof Result.People(_, List<Entry> entries)
        ? entries
        : List.of();
  }

  @Test
  void shouldSayWhoIsLeftOutAndWhy() {
    assertThat(
            people(
                """
                username,email,status,fullname
                ann,ann@a.example,Member,Ann
                ann2,ANN@a.example,Member,Ann
                ben,ben@a.example,Deactivated,Ben
                bot,,Bot,Helper
                cai,cai at a.example,Member,Cai
                """))
        .extracting(Entry::leftOut)
        .containsExactly(
            null, Reason.DUPLICATE, Reason.DEACTIVATED, Reason.BOT, Reason.BAD_ADDRESS);
    assertThat(
            people(
                """
                version:v1.0
                名前 [displayName] 必須,ユーザー名 [userPrincipalName] 必須,サインインのブロック (はい/いいえ) [accountEnabled]
                青空,hinata@a.example,いいえ
                戸張,tobari@a.example,はい
                """))
        .containsExactly(
            new Entry(3, "青空", "hinata@a.example", null),
            new Entry(4, "戸張", "tobari@a.example", Reason.DEACTIVATED));
  }

  @Test
  void shouldRefuseAtOnceWhatIsNoListOfPeople() {
    String many =
        IntStream.range(0, 200_000)
            .mapToObj(i -> "p" + i + "@a.example")
            .collect(Collectors.joining("\n", "mail\n", ""));
    assertThat(Roster.read(many.getBytes(StandardCharsets.UTF_8), null))
        .isEqualTo(new Result.TooMany());
    assertThat(Roster.read("a,b\n1,2\n".getBytes(StandardCharsets.UTF_8), null))
        .isEqualTo(new Result.NoHeading());
    assertThat(Roster.read(new byte[] {0, 1, 2, 0}, null)).isEqualTo(new Result.NoText());
    assertThat(Roster.read(new byte[] {(byte) 0x82}, Encoding.UTF_8))
        .isEqualTo(new Result.NoText());
  }
}
