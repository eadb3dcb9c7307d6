package io.kodama.feature.slack.interactions;

import io.kodama.feature.integrations.interactions.EphemeralAddress;
import io.kodama.feature.integrations.interactions.Interaction;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import org.jspecify.annotations.Nullable;

/**
 * The interaction that a bot responds to. It is the signed state of a {@code response_url}.
 *
 * @param seq the stored message whose button was pressed, or null
 * @param ephemeral the ephemeral message whose button was pressed, or null
 */
record ResponseTarget(
    long room, long user, @Nullable Long seq, @Nullable EphemeralAddress ephemeral) {

  static ResponseTarget of(
      Interaction interaction, @Nullable Long seq, @Nullable EphemeralAddress ephemeral) {
    return new ResponseTarget(
        interaction.room().roomId().value(), interaction.user().userId().value(), seq, ephemeral);
  }

  RoomId roomId() {
    return new RoomId(room);
  }

  UserId userId() {
    return new UserId(user);
  }
}
