package io.kodama.feature.integrations.bots;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.feature.integrations.bots.BotFields.CommandFields;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A bot in a response.
 *
 * @param protocol null for the default
 * @param usedAt accurate to the hour
 * @param token returned only once
 * @param secret the key that signs requests to {@code url}; returned only once
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record BotView(
    UserId userId,
    String username,
    String displayName,
    @Nullable String url,
    List<String> rights,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> extraRights,
    List<CommandFields> commands,
    @Nullable String protocol,
    @Nullable BotFeatures features,
    Instant createdAt,
    @Nullable Instant usedAt,
    @Nullable String token,
    @Nullable String secret) {

  static BotView of(Bot bot, @Nullable String token, @Nullable String secret) {
    CallbackEndpoint endpoint = bot.callback();
    BotRights rights = new BotRights(bot.rights(), bot.grants());
    return new BotView(
        bot.userId(),
        bot.username(),
        bot.displayName(),
        endpoint == null ? null : endpoint.url(),
        rights.names(false),
        rights.names(true),
        CommandFields.of(bot.commands()),
        bot.protocol() == BotProtocol.SLACK ? "slack" : null,
        bot.features().equals(BotFeatures.DEFAULT) ? null : bot.features(),
        bot.createdAt(),
        bot.usedAt(),
        token,
        secret);
  }
}
