package io.kodama.feature.slack.directory;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Exemption;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.presence.Presence;
import io.kodama.core.rest.TimedWaits;
import io.kodama.feature.integrations.bots.BotGrant;
import io.kodama.feature.notifications.store.NotificationOptionStore;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackMethod;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.api.SlackRequest;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Reads the presence and the notification pause of a user. */
record AvailabilityMethods(CoreServices core, RoomAccess access, Presence presence)
    implements SlackMethods {
  private static final Duration PRESENCE_TIMEOUT = Duration.ofSeconds(3);

  /** Slack's value for a time that is not set. */
  private static final long NO_TIME = 1;

  @Override
  public List<SlackMethod> methods() {
    return List.of(
        SlackMethod.listing("users.getPresence", BotGrant.LIST_USERS, this::getPresence),
        SlackMethod.of("dnd.info", BotGrant.LIST_USERS, this::getPause)
            .notAudited(Exemption.READ_ONLY));
  }

  private ObjectNode getPresence(SlackRequest request) {
    boolean online =
        TimedWaits.await(
                presence.statuses(List.of(requireUser(request))),
                PRESENCE_TIMEOUT,
                "reading presence")
            .orElseThrow(
                () ->
                    new SlackException(
                        "service_unavailable",
                        "Presence is temporarily unavailable. Try again later."))
            .getFirst()
            .online();
    return SlackJson.ok().put("presence", online ? "active" : "away");
  }

  private ObjectNode getPause(SlackRequest request) {
    Instant now = core.clock().instant();
    Instant until =
        new NotificationOptionStore(core.database()).get(requireUser(request), now).pausedUntil();
    ObjectNode response =
        SlackJson.ok().put("dnd_enabled", until != null).put("snooze_enabled", until != null);
    if (until == null) {
      return response.put("next_dnd_start_ts", NO_TIME).put("next_dnd_end_ts", NO_TIME);
    }
    long end = Math.min(until.getEpochSecond(), Integer.MAX_VALUE); // the Java SDK reads an int
    return response
        .put("next_dnd_start_ts", now.getEpochSecond())
        .put("next_dnd_end_ts", end)
        .put("snooze_endtime", end)
        .put("snooze_remaining", end - now.getEpochSecond());
  }

  private UserId requireUser(SlackRequest request) {
    UserId user = request.text("user") == null ? request.userId() : request.user("user");
    access.requireVisible(request.userId(), user);
    return user;
  }
}
