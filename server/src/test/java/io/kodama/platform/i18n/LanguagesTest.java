package io.kodama.platform.i18n;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LanguagesTest {

  @ParameterizedTest
  @CsvSource({
    "ja-JP, ja",
    "DE-at, de",
    "zh, zh-Hans",
    "zh-CN, zh-Hans",
    "zh-tw, zh-Hant",
    "zh-Hans-HK, zh-Hans",
    "zh-Hant-CN, zh-Hant",
    "pt-PT, pt-BR",
    "kok, en",
    "'', en"
  })
  void shouldMatchTags(String requested, String tag) {
    assertThat(Languages.match(requested).tag()).isEqualTo(tag);
  }

  @ParameterizedTest
  @CsvSource({
    "'tlh,de;q=0.5,pl;q=0.8', pl",
    "'zh-TW,zh;q=0.9', zh-Hant",
    "de;q=0, en",
    "*, en",
    "-, en",
    "de;q=x, en",
    "'', en",
    ", en"
  })
  void shouldNegotiate(String header, String tag) {
    assertThat(Languages.negotiate(header).tag()).isEqualTo(tag);
  }

  @ParameterizedTest
  @CsvSource({
    "en, en-US, 'May 4, 2026'",
    "de, de-DE, 4. Mai 2026",
    "pl, pl-PL, 4 maja 2026",
    "ar, ar-EG, 4 مايو 2026",
    "zh-Hant, zh-TW, 2026年5月4日"
  })
  void shouldHaveRegionsAndDates(String tag, String regionalTag, String date) {
    assertThat(Languages.match(tag).regionalTag()).isEqualTo(regionalTag);
    assertThat(Languages.match(tag).date(LocalDate.of(2026, 5, 4))).isEqualTo(date);
  }

  @Test
  void shouldEscapePagesAndSetTheirDirection() {
    assertThat(new NoticePage(Languages.match("ar"), "<a>", "b&c").html())
        .contains("<html lang=\"ar\" dir=\"rtl\">", "<h1>&lt;a></h1><p>b&amp;c</p>");
  }
}
