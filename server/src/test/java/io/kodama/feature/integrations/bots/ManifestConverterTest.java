package io.kodama.feature.integrations.bots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.Fuzz;
import io.kodama.core.rest.ApiException;
import io.kodama.platform.runtime.Json;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ManifestConverterTest {
  private static final String NAME = "display_information: {name: Polls}\n";
  private static final String YAML =
      """
      display_information:
        name: Polls (dev)
      features:
        app_home:
          home_tab_enabled: true
          messages_tab_enabled: false
        assistant_view:
          assistant_description: Runs polls
        slash_commands:
          - command: /poll.v2+
            usage_hint: [question]
            should_escape: yes
        shortcuts:
          - {type: global, name: No, callback_id: 007}
        unfurl_domains: [polls.test]
      oauth_config:
        scopes:
          bot: [chat:write, bookmarks:write]
          user: [search:read]
      settings:
        socket_mode_enabled: true
        token_rotation_enabled: false
        event_subscriptions:
          request_url: https://polls.test/unused
          bot_events: [message.im, link_shared]
      """;

  @Test
  void shouldConvertFeaturesAndReportTheRest() {
    SlackManifest app = ManifestConverter.convert(YAML);

    assertThat(app.username()).isEqualTo("polls-dev");
    assertThat(app.url()).isEmpty();
    assertThat(app.rights()).containsExactly("read", "write");
    assertThat(app.commands())
        .containsExactly(new BotFields.CommandFields("poll.v2+", "[question]", null));
    assertThat(app.features())
        .isEqualTo(
            BotFeatures.fromJson(
                """
      {"events": ["message.im"], "escaped_commands": ["poll.v2+"], "global_commands": true,
       "shortcuts": [{"type": "global", "name": "No", "callback_id": "007"}], "home_tab": true,
       "messages_tab_hidden": true, "agent": {"assistant": true, "description": "Runs polls"}}
      """));
    assertThat(app.unsupported())
        .map(SlackManifest.Unsupported::name)
        .containsExactly(
            "bookmarks:write", "search:read", "link_shared", "features.unfurl_domains");
  }

  @Test
  void shouldReportOnlyTheUnsupportedPartOfMetadata() {
    String yaml =
        YAML.replace("bookmarks:write", "metadata.message:read")
            .replace("link_shared", "channel_archive, message_metadata_posted");

    assertThat(ManifestConverter.convert(yaml).unsupported())
        .map(SlackManifest.Unsupported::name)
        .containsExactly("search:read", "message_metadata_posted", "features.unfurl_domains");
  }

  @Test
  void shouldReadFeaturesThatAReleasedClientSendsBackInCamelCase() {
    BotFeatures features = ManifestConverter.convert(YAML).features();
    assertThat(BotFeatures.fromJson(Json.JSON.valueToTree(features).toString()))
        .isEqualTo(features);
  }

  static Stream<String> savedForms() {
    String json = ManifestParser.parse(YAML).toPrettyString();
    return Stream.of(
        "\uFEFF" + YAML.replace("\n", "\t\r\n"),
        YAML.replace("  ", "\t"),
        YAML.replace("  ", "\u00A0\u00A0"),
        "```yaml\n" + YAML.indent(4) + "```\n",
        YAML.replace("name: Polls (dev)", "<<: &base {name: Polls (dev)}"),
        "\uFEFF// Polls\n" + json.replace("  ", "\t").replace(" ]", ", ]"),
        "{\"ok\": true, \"manifest\": " + json + "}");
  }

  @ParameterizedTest
  @MethodSource("savedForms")
  void shouldReadEverySavedFormAlike(String text) {
    assertThat(ManifestConverter.convert(text)).isEqualTo(ManifestConverter.convert(YAML));
  }

  @ParameterizedTest
  @CsvSource({"${botName}, botname", "{{ app }}, app", "勤怠 ボット, 勤怠-ボット", "🎉, bot", "2048, 2048"})
  void shouldDeriveAValidUsername(String name, String username) {
    assertThat(ManifestConverter.convert("display_information:\n  name: " + name).username())
        .isEqualTo(username);
  }

  @ParameterizedTest
  @CsvSource({
    "commands, write",
    "im:history, read",
    "im:write, write start_direct",
    "chat:write.public, write post_public",
    "users:read, write list_users",
    "users:read.email, write users",
    "channels:join, write join_channels"
  })
  void shouldGrantTheLeastRights(String scope, String rights) {
    SlackManifest app =
        ManifestConverter.convert(NAME + "oauth_config: {scopes: {bot: [" + scope + "]}}");
    assertThat(Stream.concat(app.rights().stream(), app.extraRights().stream()))
        .containsExactly(rights.split(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "https://polls.test, https://polls.test/events",
    "https://TODO.amazonaws.com,",
    "https://<host>,",
    "${URL},",
    "{{ url }},",
    "https://your-app.ngrok.io,"
  })
  void shouldMoveOtherPathsWithTheMainUrl(String origin, String url) {
    SlackManifest app =
        ManifestConverter.convert(
            NAME
                + """
      features:
        slash_commands: [{command: /far, url: "https://far.test/run"}, {command: /plain}]
      settings:
        event_subscriptions:
          request_url: ORIGIN/events
        interactivity:
          request_url: ORIGIN/actions
      """
                    .replace("ORIGIN", origin));

    assertThat(app.url()).isEqualTo(url);
    var main = new CallbackEndpoint("https://new.test/events", "secret");
    assertThat(
            Stream.of(null, "far", "plain")
                .map(command -> app.features().endpointFor(command, main).url()))
        .containsExactly("https://new.test/actions", "https://far.test/run", main.url());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      display_information: {}                        | line 2: duplicate key
      features: [a]                                  | features must be an object
      features: {shortcuts: [{type: global}]}        | features.shortcuts[0].callback_id is required
      features: {slash_commands: [{command: /a b}]}  | slashes: a b
      settings: {socket_mode_enabled: maybe}         | must be true or false
      a: &a {<<: *a}                                 | aliases
      a: !!java.io.File [x]                          | line 2
      """)
  void shouldNameTheProblem(String line, String problem) {
    assertRejected(NAME + line, problem);
  }

  private static void assertRejected(String text, String problem) {
    assertThatThrownBy(() -> ManifestConverter.convert(text))
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.detail()).contains(problem));
  }

  @Test
  void shouldBoundSizeAndAliases() {
    assertRejected("#".repeat(ManifestParser.MAX_LENGTH + 1), "at most");
    assertRejected("a: &a " + "x".repeat(50_000) + "\nb: [*a, *a, *a, *a]", "aliases");
    assertRejected(
        "a0: &a [x]\n"
            + IntStream.range(1, 24)
                .mapToObj(i -> "a%d: &a%d [*a%3$s, *a%3$s]\n".formatted(i, i, i == 1 ? "" : i - 1))
                .collect(Collectors.joining()),
        "aliases");
  }

  @Test
  void shouldConvertOrRejectAnyText() {
    List<String> tokens =
        List.of(
            "[", "{\"a\":", "- ", "? ", " ", "\n", "\t", "&a ", "*a", "\"\\U", "!%", "🎉", "\0",
            ": ", "```");
    Fuzz.forEachRepetition(tokens, 20_000, ManifestConverterTest::convertOrReject);
    Fuzz.forEachSeed(
        random ->
            convertOrReject(
                new StringBuilder(YAML)
                    .insert(random.nextInt(YAML.length()), Fuzz.randomText(random, tokens, 3))
                    .toString()));
  }

  @Test
  void shouldReadEmojiAtAnyOffset() {
    for (String start : List.of("#", "# ")) {
      assertThat(ManifestConverter.convert(start + "🎉".repeat(2_000) + "\n" + NAME).username())
          .isEqualTo("polls");
    }
  }

  private static void convertOrReject(String text) {
    try {
      ManifestConverter.convert(text);
    } catch (ApiException e) {
      assertThat(e.code()).isEqualTo(ApiException.Code.INVALID);
    }
  }
}
