package io.kodama.feature.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.TestResponse;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.platform.config.Rate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WebApiIT {
  private final ApiFixture fixture = ApiFixture.shared();
  private final SlackBot bot = SlackBot.create(fixture, "read", "write");

  private String errorWithToken(String token) {
    return bot.send("POST", "auth.test", "token=" + token, Map.of()).text("error");
  }

  @Test
  void shouldIdentifyABotThatCanOnlyWrite() {
    SlackBot writer = SlackBot.create(fixture, "write");
    JsonNode identity = writer.ok("auth.test");
    assertThat(identity.get("user_id").asText()).isEqualTo(writer.id());
    assertThat(identity.get("url").asText()).isEqualTo(fixture.client.base() + "/");
    assertThat(writer.ok("team.info").at("/team/id")).isEqualTo(identity.get("team_id"));
    assertThat(
            writer
                .ok("bots.info", "bot", identity.get("bot_id").asText())
                .at("/bot/user_id")
                .asText())
        .isEqualTo(writer.id());
    assertThat(writer.error("users.info", "user", bot.id())).isEqualTo("missing_scope");
    assertThat(bot.error("bots.info", "bot", SlackIds.bot(fixture.admin().userId())))
        .isEqualTo("bot_not_found");
  }

  @Test
  void shouldAcceptTheTokenAsAnArgumentWithAnyPrefix() {
    for (String prefix : List.of("", "xoxb-", "xapp-")) {
      String form = "token=" + prefix + bot.user().token();
      assertThat(bot.send("GET", "auth.test?" + form, "", Map.of()).text("user_id"))
          .isEqualTo(bot.id());
      assertThat(bot.send("POST", "auth.test", form, Map.of()).text("user_id")).isEqualTo(bot.id());
    }
  }

  @Test
  void shouldAcceptOnlyTheCurrentTokenOfABot() {
    assertThat(errorWithToken("")).isEqualTo("not_authed");
    assertThat(errorWithToken(fixture.admin().token())).isEqualTo("invalid_auth");
    assertThat(errorWithToken(ApiFixture.CONFIGURED_KEY)).isEqualTo("invalid_auth");
    bot.ok("auth.test");
    fixture.admin().post("/admin/bots/" + bot.user().id() + "/token");
    assertThat(bot.error("auth.test")).isEqualTo("invalid_auth");
  }

  @Test
  void shouldEchoArgumentsExceptTheToken() {
    assertThat(bot.send("POST", "api.test", "a=b&token=secret", Map.of()).body())
        .isEqualTo("{\"ok\":true,\"args\":{\"a\":\"b\"}}");
    assertThat(bot.error("api.test", "error", "mine")).isEqualTo("mine");
  }

  @Test
  void shouldRejectBadInputWithAStatusThatIsNotRetried() {
    assertThat(bot.error("auth.test", "a", "x".repeat(300_000))).isEqualTo("request_too_large");
    assertThat(bot.error("auth/test")).isEqualTo("unknown_method");
    assertThat(bot.error("%00")).isEqualTo("unknown_method");
    assertThat(bot.error("conversations.info")).isEqualTo("invalid_arguments");
    assertThat(bot.error("conversations.list", "cursor", "!")).isEqualTo("invalid_cursor");
    assertThat(bot.error("conversations.list", "cursor", "AAAA")).isEqualTo("invalid_cursor");
    assertThat(bot.error("conversations.list", "limit", -1)).isEqualTo("invalid_limit");
    assertThat(bot.error("conversations.list", "types", "all")).isEqualTo("invalid_types");
  }

  @Test
  void shouldSendRetryAfterWithARateLimit() {
    Rate once = Rate.perSecond(1, 1);
    SlackBot limited =
        new SlackBot(
            fixture
                .createBot("write", "rooms")
                .withClient(fixture.serve(ApiFixture.settings(once, once, once, 16))));
    limited.ok("conversations.create", "name", fixture.newUsername(), "is_private", true);
    TestResponse response = limited.call("conversations.create", "name", fixture.newUsername());
    assertThat(response.status()).isEqualTo(429);
    assertThat(response.headers().firstValue("Retry-After")).contains("1");
    assertThat(response.text("error")).isEqualTo("ratelimited");
  }

  @Test
  void shouldCountABoundedNumberOfUnsupportedMethods() {
    for (int i = 0; i <= UnsupportedMethodStore.MAX_METHODS_PER_BOT; i++) {
      assertThat(bot.error("views.open" + i)).isEqualTo("unknown_method");
    }
    bot.error("views.open7");

    List<JsonNode> listed =
        fixture
            .admin()
            .get("/admin/slack/unsupported-methods")
            .json()
            .get("methods")
            .valueStream()
            .filter(entry -> entry.get("user_id").asText().equals(bot.user().id()))
            .toList();
    assertThat(listed).hasSize(UnsupportedMethodStore.MAX_METHODS_PER_BOT);
    assertThat(listed.getFirst().get("method").asText()).isEqualTo("views.open7");
    assertThat(listed.getFirst().get("calls").asInt()).isEqualTo(2);
    assertThat(fixture.metrics.scrape())
        .containsPattern("kodama_slack_calls_total\\{.*unknown_method.*} [1-9]");
    assertThat(fixture.admin().delete("/admin/bots/" + bot.user().id()).status()).isEqualTo(204);
  }
}
