package io.kodama.feature.integrations.interactions;

import io.kodama.core.auth.StateSigner;
import io.kodama.core.rest.ApiJson;
import io.kodama.feature.integrations.bots.BotService;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.model.UserId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Signs the state of an interaction, so that any node can continue it and nothing is stored. A
 * ticket is valid until it expires or its bot's token is revoked. Its holder can read the state.
 * Thread-safe; blocks on the database.
 *
 * @param signer must have its own token type, so that one kind of ticket cannot be used as another
 * @param type a record that can be written as JSON
 */
public record BotTickets<T>(
    BotService bots, StateSigner signer, Class<T> type, Duration lifetime, InstantSource clock) {

  /** A valid ticket, with the current settings of its bot. */
  public record Ticket<T>(Bot bot, T state) {}

  public String issue(UserId bot, T state) {
    long tokenId =
        bots.findTokenId(bot)
            .orElseThrow(
                () ->
                    BotCalls.botFailed(
                        "The bot is deactivated or has no token. Contact an administrator."));
    String json = new String(ApiJson.write(state), StandardCharsets.UTF_8);
    return signer.sign(
        List.of(bot.toString(), Long.toString(tokenId), json), clock.instant().plus(lifetime));
  }

  /** Returns empty if the ticket is malformed, expired or revoked. */
  public Optional<Ticket<T>> read(String ticket) {
    return signer.verify(ticket, clock.instant()).flatMap(this::resolve);
  }

  private Optional<Ticket<T>> resolve(List<String> fields) {
    UserId bot = UserId.parse(fields.get(0)).orElseThrow();
    long tokenId = Long.parseLong(fields.get(1));
    T state = ApiJson.read(fields.get(2).getBytes(StandardCharsets.UTF_8), type);
    return bots.findTokenId(bot)
        .filter(current -> current == tokenId)
        .flatMap(_ -> bots.find(bot))
        .map(found -> new Ticket<>(found, state));
  }
}
