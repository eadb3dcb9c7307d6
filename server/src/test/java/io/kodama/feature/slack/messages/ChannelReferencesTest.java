package io.kodama.feature.slack.messages;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.feature.slack.api.ChannelNameStore.Channel;
import io.kodama.model.RoomId;
import io.kodama.platform.slack.MarkdownConverter;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChannelReferencesTest {
  private static final List<String> TOKENS =
      List.of("#", "＃", "dev", "営業", "1", "-", " ", "`", "[#", "](", "http://a/r/", ")", "😀");

  private static String convert(String text) {
    var references =
        new ChannelReferences(
            List.of(
                new Channel(new RoomId(1), "dev"),
                new Channel(new RoomId(2), "営業"),
                new Channel(new RoomId(3), "On Call"),
                new Channel(new RoomId(4), "dev")));
    return MarkdownConverter.toMrkdwn(text, references.tokens(text));
  }

  @Test
  void shouldResolveNamesAndLinks() {
    assertThat(convert("**#Dev**, ＃営業、次は#devで (#on-call)."))
        .isEqualTo(
            "*<#C0000000001|dev>*, <#C0000000002|営業>、次は<#C0000000001|dev>で (<#C0000000003|On Call>).");
    assertThat(convert("[#old name](https://a.example/chat/r/4)")).isEqualTo("<#C0000000004|dev>");
  }

  @Test
  void shouldLeaveEverythingElse() {
    for (String text :
        List.of(
            "#dev-ops #devs c#dev # dev #1",
            "`#dev`",
            "https://a.example/?#dev",
            "[#dev](https://a.example/r/9)",
            "[#dev](https://a.example/r/1/5)")) {
      assertThat(convert(text)).isEqualTo(MarkdownConverter.toMrkdwn(text, List.of()));
    }
  }

  @Test
  void shouldConvertAnyTextInLinearTime() {
    Fuzz.forEachSeed(random -> convert(Fuzz.randomText(random, TOKENS, 12)));
    Fuzz.forEachPattern(TOKENS, 8 * 1024, ChannelReferencesTest::convert);
  }
}
