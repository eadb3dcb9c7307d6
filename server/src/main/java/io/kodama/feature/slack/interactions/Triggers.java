package io.kodama.feature.slack.interactions;

import io.kodama.core.auth.StateSigner;
import io.kodama.core.rest.ApiJson;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Issues and verifies each {@code trigger_id}. Nothing is stored, so any node can verify one. */
record Triggers(StateSigner signer, LongSupplier ids, InstantSource clock) {

  String issue(
      UserId bot,
      UserId user,
      @Nullable String tabId,
      @Nullable Long viewId,
      @Nullable RoomId room) {
    Instant now = clock.instant();
    Trigger trigger =
        new Trigger(
            ids.getAsLong(),
            now.toEpochMilli(),
            bot.value(),
            user.value(),
            tabId,
            viewId,
            room == null ? null : room.value());
    return signer.sign(
        List.of(new String(ApiJson.write(trigger), StandardCharsets.UTF_8)),
        now.plus(Trigger.LIFETIME));
  }

  Trigger verify(UserId bot, String triggerId) {
    // The expiry is checked below, because it has its own error.
    Trigger trigger =
        signer
            .verify(triggerId, Instant.EPOCH)
            .map(
                fields ->
                    ApiJson.read(fields.getFirst().getBytes(StandardCharsets.UTF_8), Trigger.class))
            .filter(found -> found.bot() == bot.value())
            .orElseThrow(
                () ->
                    new SlackException(
                        "invalid_trigger_id",
                        "Pass the trigger_id of an interaction with this bot."));
    if (clock.millis() - trigger.issuedAt() >= Trigger.LIFETIME.toMillis()) {
      throw new SlackException(
          "expired_trigger_id",
          "A trigger_id is valid for %d seconds. Open the view first, and update it later."
              .formatted(Trigger.LIFETIME.toSeconds()));
    }
    return trigger;
  }
}
