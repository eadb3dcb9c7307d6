package io.kodama.platform.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextEncodingTest {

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
          UTF-16LE     | 会議は十時からです。
          UTF-16BE     | 请在月底之前提交报告
          UTF-16LE     | تمت الموافقة على الفاتورة
          windows-31j  | 見積書
          windows-31j  | 髙橋さん,①経費の精算
          windows-31j  | ﾔﾏﾀﾞ ﾀﾛｳ,1200
          EUC-JP       | 経費の精算は月末までです
          EUC-JP       | 氏名,部署,金額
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
          windows-1252 | ¿Guardar los cambios?
          windows-1252 | Jusqu’à demain
          windows-1250 | Data zakończenia umowy
          windows-1250 | Schůzka začíná ve čtvrtek
          windows-1256 | تمت الموافقة على الفاتورة
          windows-1251 | Счёт оплачен вчера вечером
          """)
  void shouldDetectShortAndLongTexts(String charset, String line) {
    for (String text :
        new String[] {line, (line + "\r\n").repeat(2_000), "id,1\n".repeat(9_000) + line}) {
      assertThat(TextEncoding.decode(text.getBytes(Charset.forName(charset)), null)).endsWith(text);
    }
  }

  @Test
  void shouldTolerateADamagedByteInUtf8() {
    byte[] bytes = "x経費の精算は月末までです".getBytes(UTF_8);
    bytes[0] = (byte) 0x80;

    assertThat(TextEncoding.decode(bytes, null)).endsWith("経費の精算は月末までです");
  }

  @Test
  void shouldFindNoTextInBinaryData() {
    assertThat(TextEncoding.decode(new byte[1_000], null)).isEmpty();
    Fuzz.forEachSeed(
        random -> {
          byte[] bytes = new byte[1_000];
          random.nextBytes(bytes);

          assertThat(TextEncoding.decode(bytes, null)).isEmpty();
        });
  }
}
