package io.kodama.feature.integrations.interactions;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.store.Right;
import io.kodama.feature.integrations.bots.BotClient;
import io.kodama.feature.integrations.bots.BotClient.CallResult;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.bots.CallbackEndpoint;
import io.kodama.model.UserId;
import io.kodama.platform.http.ErrorReason;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Counts calls to integrations, and turns their failures into errors for the waiting user. */
public record BotCalls(BotClient client, Metrics metrics) {

  private enum Outcome {
    RESPONDED,
    FAILED,
    BUSY
  }

  private static final Meter.Counters CALLS =
      new Meter.Counters(
          "kodama.bot.calls",
          "Calls to bots for slash commands and buttons, by outcome",
          "outcome",
          Outcome.class);

  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  public BotCalls {
    metrics.register(CALLS);
  }

  /** Posts JSON to an integration, and returns the response body, which may be empty. */
  String post(@Nullable CallbackEndpoint endpoint, UserId caller, byte[] payload) {
    if (endpoint == null) {
      throw botFailed("The bot is offline: it has no callback URL and is not connected.");
    }
    return responseBody(client.invoke(endpoint, caller.value(), payload));
  }

  /** Like {@link #post}, for a call over another transport. */
  public String call(UserId bot, UserId caller, Supplier<CallResult> transport) {
    return responseBody(client.withinLimits(bot, caller.value(), transport));
  }

  private String responseBody(CallResult result) {
    metrics.increment(
        switch (result) {
          case CallResult.Responded _ -> Outcome.RESPONDED;
          case CallResult.Failed _, CallResult.Rejected _ -> Outcome.FAILED;
          case CallResult.Busy _ -> Outcome.BUSY;
        });
    return switch (result) {
      case CallResult.Responded(String body) -> body;
      case CallResult.Failed(String reason) -> throw botFailed(reason);
      case CallResult.Rejected(String reason) -> throw botError(reason);
      case CallResult.Busy() ->
          throw ApiException.busy(
              "Too many commands and buttons are waiting for a response. Try again later.",
              RETRY_AFTER);
    };
  }

  static void requireWriteRight(Bot bot) {
    if (!bot.rights().contains(Right.WRITE)) {
      throw botFailed("The bot does not have the write permission.");
    }
  }

  /** Reports an invalid response as a failure of the integration, not of the caller. */
  public static ApiException asBotFailure(ApiException problem) {
    return switch (problem.code()) {
      case INVALID, BLOCKED_WORD, TOO_LARGE, NOT_ALLOWED ->
          botError("The bot's response is invalid: " + problem.detail());
      default -> problem;
    };
  }

  /** The bot has responded, but with an error or an invalid body. */
  public static ApiException botError(String reason) {
    return botFailed(reason).withReason(ErrorReason.BOT_ERROR);
  }

  public static ApiException botFailed(String reason) {
    return ApiException.of(Code.BOT_FAILED, reason);
  }
}
