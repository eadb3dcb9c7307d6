package io.kodama.feature.integrations.interactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.feature.integrations.bots.BotService;
import io.kodama.feature.integrations.bots.BotStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BotTicketsIT {

  private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
  private static final Duration LIFETIME = Duration.ofMinutes(30);
  private static final EphemeralAddress STATE = new EphemeralAddress(Long.MAX_VALUE, 2, 3, 4, null);

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser bot = api.createBot("write");
  private final BotTickets<EphemeralAddress> tickets = tickets("test", NOW);
  private final String ticket = tickets.issue(bot.userId(), STATE);

  private BotTickets<EphemeralAddress> tickets(String type, Instant now) {
    InstantSource clock = InstantSource.fixed(now);
    BotService bots = new BotService(new BotStore(api.database), () -> 0, clock);
    return new BotTickets<>(bots, api.tokens.signer(type), EphemeralAddress.class, LIFETIME, clock);
  }

  @Test
  void shouldBeValidOnAnyNodeUntilItExpires() {
    Instant end = NOW.plus(LIFETIME);
    assertThat(tickets("test", end.minusSeconds(1)).read(ticket).orElseThrow().state())
        .isEqualTo(STATE);
    assertThat(tickets("test", end).read(ticket)).isEmpty();
  }

  @Test
  void shouldNotServeAnotherPurpose() {
    assertThat(tickets("other", NOW).read(ticket)).isEmpty();
    assertThat(api.client.call(ticket, "GET", "/rooms").status()).isEqualTo(401);
  }

  @Test
  void shouldEndWhenTheBotIsDeactivated() {
    api.updateUser(bot, "deactivated", true);
    assertThat(tickets.read(ticket)).isEmpty();
  }

  @Test
  void shouldRejectDamagedTickets() {
    Random random = new Random(72);
    for (int i = 0; i < 300; i++) {
      int at = random.nextInt(ticket.lastIndexOf('.'));
      String damaged =
          new StringBuilder(ticket).insert(at, (char) random.nextInt('!', '~')).toString();
      assertThat(tickets.read(damaged)).as(damaged).isEmpty();
      assertThat(tickets.read(ticket.substring(0, at))).isEmpty();
    }
    assertThat(tickets.read("bnVsbA.e30.AA")).as("a header of null").isEmpty();
  }
}
