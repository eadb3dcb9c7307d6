package io.kodama.feature.integrations.bots;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.store.Actor;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BotSettingsIT {

  private final ApiFixture api = ApiFixture.shared();
  private final BotService bots =
      new BotService(new BotStore(api.database), () -> 0, InstantSource.system());
  private final ApiUser bot = api.createBot("read", "write");

  private TestResponse change(String field, Object value) {
    return api.admin().patch("/admin/bots/" + bot.id(), Map.of(field, value));
  }

  private Set<BotGrant> grants() {
    return bots.authenticate(bot.token()).orElseThrow().grants();
  }

  private List<String> auditedChanges() {
    return api.admin()
        .get("/admin/audit?action=bot_changed")
        .json()
        .get("entries")
        .valueStream()
        .filter(entry -> entry.path("target").asText().equals(bot.id()))
        .map(entry -> entry.path("detail").asText())
        .toList();
  }

  @Test
  void shouldApplyAndAuditEachChangeOfRights() {
    assertThat(grants()).isEmpty();

    change("rights", List.of("rooms", "users", "read"));
    assertThat(grants()).containsExactly(BotGrant.USERS, BotGrant.ROOMS);
    assertThat(change("protocol", "slack").json().get("rights"))
        .map(JsonNode::asText)
        .containsExactly("read", "users", "rooms");
    assertThat(change("rights", List.of("read")).text("protocol")).isEqualTo("slack");

    assertThat(grants()).isEmpty();
    assertThat(auditedChanges())
        .containsExactly(
            "rights: read; protocol: slack",
            "rights: read, users, rooms; protocol: slack",
            "rights: read, users, rooms; protocol: kodama");
  }

  @Test
  void shouldRejectInvalidSettings() {
    assertThat(change("protocol", "irc").status()).isEqualTo(422);
    assertThat(change("rights", List.of("users")).status()).isEqualTo(422);
    assertThat(change("rights", List.of("read", "manage")).status()).isEqualTo(422);
  }

  @Test
  void shouldSwitchToSocketModeOnceAndOnlyWithoutUrl() {
    change("url", "https://deploy.example/chat");
    assertThat(bots.useSocketMode(bot.userId(), Actor.OPERATOR)).isFalse();

    change("url", "");
    assertThat(bots.useSocketMode(bot.userId(), Actor.OPERATOR)).isTrue();
    assertThat(bots.useSocketMode(bot.userId(), Actor.OPERATOR)).isFalse();
    assertThat(auditedChanges()).containsOnlyOnce("protocol: slack");
  }
}
