package io.kodama.platform.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DetectedTextTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UTF-8        | 見積書 für Müller
          UTF-16       | 見積書
          x-UTF-16LE-BOM | Invoice
          UTF-16LE     | name,amount
          UTF-16BE     | name,amount
          UTF-16LE     | تمت الموافقة على الفاتورة
          windows-31j  | 見積書
          windows-31j  | 髙橋さん,①経費の精算
          EUC-JP       | 経費の精算は月末までです
          ISO-2022-JP  | 経費の精算は月末までです
          GBK          | 请在月底之前提交报告
          GB18030      | 姓名,部门,金额
          Big5         | 請在月底之前提交報告
          EUC-KR       | 회의는 열 시에 시작합니다
          EUC-KR       | 이름,부서,금액
          windows-1252 | Müller
          windows-1252 | Größe: 5 m², Preis: 20 €
          windows-1252 | La réunion a été déplacée à l’étage
          windows-1252 | ¿Cuándo es la reunión de mañana?
          windows-1250 | Faktura została już opłacona, dziękuję
          windows-1252 | Jusqu’à demain
          windows-1250 | Data zakończenia umowy
          windows-1250 | Schůzka začíná ve čtvrtek
          windows-1256 | تمت الموافقة على الفاتورة
          windows-1251 | Счёт оплачен вчера вечером
          """)
  void shouldDetectTheEncodingOfOneLine(String charset, String line) {
    assertThat(DetectedText.ofPlainText(line.getBytes(Charset.forName(charset)))).endsWith(line);
  }

  @ParameterizedTest
  @CsvSource({
    "ja, UTF-8", "ja, windows-31j", "ja, EUC-JP", "ja, ISO-2022-JP", "zh-Hans, GBK",
    "zh-Hant, Big5", "ko, EUC-KR", "de, UTF-8", "de, windows-1252", "fr, windows-1252",
    "pl, windows-1250", "ar, windows-1256"
  })
  void shouldDetectTheEncodingOfProse(String language, Charset charset) throws IOException {
    String prose =
        new ObjectMapper()
            .readTree(Path.of("../locales/catalogs", language + ".json").toFile())
            .valueStream()
            .map(JsonNode::asText)
            .filter(text -> new String(text.getBytes(charset), charset).equals(text))
            .filter(text -> text.matches("[\\p{L}\\p{N} ,.、。，]+"))
            .collect(Collectors.joining("\r\n"));

    for (String text : List.of(prose.substring(0, 500), prose.substring(3_000, 4_000), prose)) {
      assertThat(DetectedText.ofPlainText(text.getBytes(charset))).isEqualTo(text);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 30, 3_000})
  void shouldDetectTheCsvOfJapaneseExcel(int rows) {
    List<String> names = List.of("髙橋 一郎", "佐藤 花子", "山﨑 健太", "鈴木 美咲", "田中 大輔");
    List<String> departments = List.of("営業部①", "経理部", "総務部");
    String csv =
        IntStream.range(0, rows)
            .mapToObj(
                i ->
                    "%d,%s,%s,user%1$d@example.com"
                        .formatted(i, names.get(i % 5), departments.get(i % 3)))
            .collect(Collectors.joining("\r\n", "社員番号,氏名,部署,メールアドレス\r\n", "\r\n"));

    assertThat(DetectedText.ofPlainText(csv.getBytes(Charset.forName("windows-31j"))))
        .isEqualTo(csv);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Müller", "5 €", "林", "見積書"})
  void shouldReadUtf8AfterMuchEnglish(String word) {
    for (int count : new int[] {0, 3, 50_000}) {
      String text = "Please send the report to the manager. ".repeat(count) + word;

      assertThat(DetectedText.ofPlainText(text.getBytes(UTF_8))).endsWith(word);
    }
  }

  @Test
  void shouldTolerateADamagedByteInUtf8() {
    byte[] bytes = "x経費の精算は月末までです".getBytes(UTF_8);
    bytes[0] = (byte) 0x80;

    assertThat(DetectedText.ofPlainText(bytes)).endsWith("経費の精算は月末までです");
  }
}
