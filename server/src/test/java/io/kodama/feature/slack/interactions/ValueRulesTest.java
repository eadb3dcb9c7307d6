package io.kodama.feature.slack.interactions;

import static io.kodama.feature.slack.interactions.InteractiveBot.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.feature.slack.messages.SlackContentParser;
import io.kodama.platform.slack.SlackControl;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueRulesTest {

  private static final List<String> TOKENS =
      List.of("1", "0", "-", ".", "e", ":", "@", "http://", " ", "\n", "１", "🌲", "2027-");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      'datepicker'                                | 2028-02-29  | 2027-02-29
      'timepicker'                                | 23:59       | 24:00
      'datetimepicker'                            | 0           | 1e9
      'email_text_input'                          | a@b.example | a@b@c
      'url_text_input'                            | https://a/b | javascript:x
      'number_input'                              | -3          | 1.5
      'number_input','is_decimal_allowed':true    | .5          | 1e999999999
      'number_input','min_value':'2'              | 2           | 1
      'number_input','max_value':'2'              | 2           | 10
      'plain_text_input','min_length':2           | ab          | 🌲
      'plain_text_input','max_length':2           | 🌲🌲        | abc
      """)
  void shouldAcceptOnlyTheFormatOfTheControl(String element, String valid, String invalid) {
    SlackControl control =
        SlackContentParser.controls(
                json(
                    "{'blocks':[{'type':'input','block_id':'b','element':{'action_id':'x','type':"
                        + element
                        + "}}]}"))
            .values()
            .iterator()
            .next();

    assertThat(ValueRules.findProblem(control, List.of(valid))).isNull();
    for (String value :
        Arrays.asList(invalid, "1\n", null, "1".repeat(ValueRules.MAX_TEXT_LENGTH + 1))) {
      assertThat(ValueRules.findProblem(control, Collections.singletonList(value))).isNotNull();
    }
    Fuzz.forEachSeed(
        random -> {
          List<String> values = List.of(Fuzz.randomText(random, TOKENS, 6));
          if (ValueRules.findProblem(control, values) == null) {
            assertThat(ControlJson.state(control, values)).hasSize(2);
          }
        });
  }
}
