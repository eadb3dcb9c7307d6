package io.kodama.feature.users.csv;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.SeededProperty;
import io.kodama.feature.users.csv.UserList.Entry;
import io.kodama.feature.users.csv.UserList.Reason;
import io.kodama.feature.users.csv.UserList.Result;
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
class UserListParserTest {

  private static final List<String> NAMES =
      List.of("髙森 こだま", "青空 ひなた", "Kai Moss", "戸﨑, しずく", "\"まる\" 森野", "第①係\r\n係長", "ソ能表 十");

  private static <T> T pick(List<T> of, Random random) {
    return of.get(random.nextInt(of.size()));
  }

  private static String quoted(String cell, char separator) {
    boolean plain = cell.chars().noneMatch(c -> c == '"' || c == separator || c == '\r');
    return plain ? cell : "\"" + cell.replace("\"", "\"\"") + "\"";
  }

  /** Writes a user list in a random layout, and returns the expected entries. */
  private static List<Entry> save(Random random, int format, ByteArrayOutputStream file) {
    char separator = pick(CsvTable.SEPARATORS, random);
    List<String> lines = new ArrayList<>();
    if (random.nextBoolean()) {
      lines.add("社員名簿（2026年4月）" + separator + separator);
    }
    lines.add(
        String.join(
            "" + separator, "社員番号", "氏名", pick(List.of("メールアドレス", "E-mail", "ＭＡＩＬ"), random)));
    List<Entry> users = new ArrayList<>();
    for (int i = 0; i < 1 + random.nextInt(8); i++) {
      while (random.nextInt(4) == 0) {
        lines.add("" + separator + separator);
      }
      String name = pick(NAMES, random);
      String email = random.nextInt(5) == 0 ? null : "p" + i + "@office.example";
      String typed = email == null ? "" : random.nextBoolean() ? email : wide(email);
      long line = 1 + String.join("\r\n", lines).lines().count();
      lines.add(String.join("" + separator, "00" + i, quoted(name, separator), typed));
      users.add(new Entry(line, name.replace("\r\n", " "), email, null));
    }
    String text = String.join("\r\n", lines) + (random.nextBoolean() ? "\r\n" : "");
    file.writeBytes(encoded(text, format));
    return users;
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
  void shouldParseSameUsersInEveryFormat() {
    SeededProperty.check(
        random -> {
          ByteArrayOutputStream file = new ByteArrayOutputStream();
          int format = random.nextInt(4);
          List<Entry> users = save(random, format, file);
          ImportEncoding chosen = format == 3 ? ImportEncoding.CP932 : null;
          assertThat(UserList.parse(file.toByteArray(), chosen))
              .isInstanceOfSatisfying(
                  Result.Users.class, found -> assertThat(found.entries()).isEqualTo(users));
        });
  }

  @Test
  void shouldNeverThrowOnRandomBytes() {
    SeededProperty.check(
        random -> {
          ByteArrayOutputStream bytes = new ByteArrayOutputStream();
          bytes.writeBytes("mail,name\n".getBytes(StandardCharsets.UTF_8));
          byte[] noise = new byte[random.nextInt(200)];
          random.nextBytes(noise);
          bytes.writeBytes(noise);
          bytes.writeBytes("\",;\n\"\"x\"".getBytes(StandardCharsets.UTF_8));
          assertThat(UserList.parse(bytes.toByteArray(), null)).isNotNull();
        });
  }

  private static List<Entry> parseEntries(String text) {
    return UserList.parse(text.getBytes(StandardCharsets.UTF_8), null)
            instanceof Result.Users(_, List<Entry> entries)
        ? entries
        : List.of();
  }

  @Test
  void shouldReportSkippedRowsWithReason() {
    assertThat(
            parseEntries(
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
            parseEntries(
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
  void shouldRejectInvalidUserList() {
    String many =
        IntStream.range(0, 200_000)
            .mapToObj(i -> "p" + i + "@a.example")
            .collect(Collectors.joining("\n", "mail\n", ""));
    assertThat(UserList.parse(many.getBytes(StandardCharsets.UTF_8), null))
        .isEqualTo(new Result.TooMany());
    assertThat(UserList.parse("a,b\n1,2\n".getBytes(StandardCharsets.UTF_8), null))
        .isEqualTo(new Result.NoHeading());
    assertThat(UserList.parse(new byte[] {0, 1, 2, 0}, null)).isInstanceOf(Result.NotText.class);
    assertThat(UserList.parse(new byte[] {(byte) 0x82}, ImportEncoding.UTF_8))
        .isInstanceOf(Result.NotText.class);
  }
}
