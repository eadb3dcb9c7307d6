package io.kodama.feature.scheduled.repeat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DaysOffTest {

  private static List<String> parse(String text) {
    return DaysOff.parse(text).dates().stream().sorted().map(LocalDate::toString).toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\uFEFF国民の祝日・休日月日,国民の祝日・休日名称\r\n2027/1/1,元日\r\n2027/1/11,成人の日\r\n",
        "2027-01-01\tNew Year's Day\n\n\t\n2027-01-11\t25th anniversary",
        "\"Date\";\"Name\"\n\"01.01.2027\";\"Neujahr\"\n11.1.2027",
        "元日 ２０２７年１月１日（金）\n# 2026-01-01\n2027年1月11日",
        "2027-01-01, 2027-01-11",
        "2027/01/01 0:00\n2027/01/11 0:00"
      })
  void shouldReadPastedLists(String text) {
    assertThat(parse(text)).containsExactly("2027-01-01", "2027-01-11");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2027-12-31..2028-01-02",
        "2027/12/31(金)～2028/1/2(日) 年末年始",
        "31.12.2027 - 2.1.2028"
      })
  void shouldReadRanges(String text) {
    assertThat(parse(text)).containsExactly("2027-12-31", "2028-01-01", "2028-01-02");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2027-02-30",
        "1/2/2027",
        "Christmas",
        "2027/12/29〜1/3",
        "2027年12月29日〜31日",
        "12/29 - 2028/1/3",
        "2028-01-03..2027-12-29",
        "2027-01-01..2072-01-01"
      })
  void shouldNameALineThatItCannotReadCompletely(String line) {
    assertThatThrownBy(() -> DaysOff.parse("2027-01-01\n\n" + line))
        .hasMessageStartingWith("line 3 ");
  }

  @Test
  void shouldNotTakeASingleLineForAHeader() {
    assertThatThrownBy(() -> DaysOff.parse("Christmas")).hasMessageStartingWith("line 1 ");
  }
}
