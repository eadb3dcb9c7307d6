package io.kodama.feature.translations;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NumbersTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          見積は３０，０００円です | The estimate is 30,000 yen.
          予算は3万円 | The budget is 30,000 yen
          3万5千円 | 35.000 Yen
          1億2000万円 | 120 million yen
          1.5億円 | 150,000,000 yen
          二千五百万円 | 25M yen
          3만 5천 원 | 35 000 wons
          3〜5万円 | 30,000 to 50,000 yen
          300万から500万 | 3 to 5 million
          25000人 | twenty-five thousand people
          2割引 | 20% off
          1,234.50 dollars | 1.234,5 Dollar
          ₹1,50,000 | 1.5 lakh rupees
          ٢٥ | 25
          2027年3月8日 | March 8, 2027
          2027/03/08 | 8. März 2027
          8.3.2027 | 2027年3月8日
          3月3日から3月5日 | March 3 to 5
          15:00から | from 3 pm
          15時00分 | 3:00 p.m.
          午後3時半 | 15:30
          15.30 Uhr | 3:30PM
          9時に | at 9
          0:00 | 12 am
          1時間半 | 1.5 hours
          1週間で2件 | two cases in a week
          三日後 | in 3 days
          一緒に十分確認します | We will check it together.
          第3四半期 | Q3
          It is 5 m long | 長さは5メートルです
          """)
  void shouldAcceptTheSameValuesInAnotherNotation(String one, String other) {
    assertThat(Numbers.arePreserved(one, other)).isTrue();
    assertThat(Numbers.arePreserved(other, one)).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3万円 | 3,000 yen
          3万円 | 3 yen
          3万円 | 300,000 yen
          三万円 | 50,000 yen
          1億円 | 1 billion yen
          1,500 dollars | 1.5 dollars
          1.5 kg | 5.1 kg
          1個 | 2 pieces
          5個 | some pieces
          お金を送ります | I'm sending 1,000,000
          ありがとう | Call 555 0100
          4月3日 | March 3
          15:00 | 3 am
          午前3時 | 3 pm
          15:30 | 3 pm
          100, 100 and 200 | 100, 200 and 200
          """)
  void shouldRejectAChangedDroppedOrAddedValue(String one, String other) {
    assertThat(Numbers.arePreserved(one, other)).isFalse();
    assertThat(Numbers.arePreserved(other, one)).isFalse();
  }
}
