package io.kodama.feature.integrations.interactions;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jwt.JWTClaimsSet;
import io.kodama.core.auth.TokenSigner;
import io.kodama.core.rest.ApiJson;
import io.kodama.feature.integrations.bots.BotService;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.model.UserId;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Date;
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
    BotService bots, TokenSigner signer, Class<T> type, Duration lifetime, InstantSource clock) {

  private static final String TOKEN_CLAIM = "tid";
  private static final String STATE_CLAIM = "state";

  /** A valid ticket, with the current settings of its bot. */
  public record Ticket<T>(Bot bot, T state) {}

  public String issue(UserId bot, T state) {
    long tokenId =
        bots.findTokenId(bot)
            .orElseThrow(
                () ->
                    BotCalls.botFailed(
                        "The bot is deactivated or has no token. Contact an administrator."));
    return signer.sign(
        new JWTClaimsSet.Builder()
            .subject(bot.toString())
            .claim(TOKEN_CLAIM, tokenId)
            .claim(STATE_CLAIM, new String(ApiJson.write(state), StandardCharsets.UTF_8))
            .expirationTime(Date.from(clock.instant().plus(lifetime)))
            .build());
  }

  /** Returns empty if the ticket is malformed, expired or revoked. */
  public Optional<Ticket<T>> read(String ticket) {
    try {
      JWTClaimsSet claims = signer.verify(ticket);
      UserId bot = UserId.parse(claims.getSubject()).orElseThrow();
      if (!clock.instant().isBefore(claims.getExpirationTime().toInstant())
          || !bots.findTokenId(bot).equals(Optional.of(claims.getLongClaim(TOKEN_CLAIM)))) {
        return Optional.empty();
      }
      T state =
          ApiJson.read(claims.getStringClaim(STATE_CLAIM).getBytes(StandardCharsets.UTF_8), type);
      return bots.find(bot).map(found -> new Ticket<>(found, state));
    } catch (JOSEException | ParseException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
