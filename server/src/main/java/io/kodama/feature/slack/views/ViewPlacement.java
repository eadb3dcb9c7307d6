package io.kodama.feature.slack.views;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import org.jspecify.annotations.Nullable;

/**
 * Where a bot's view is shown.
 *
 * @param tabId the browser tab of a modal, empty if the client sent none; null for a Home tab
 * @param room the room in which the user opened the modal, if any
 */
record ViewPlacement(UserId bot, UserId user, @Nullable String tabId, @Nullable RoomId room) {
  boolean isHome() {
    return tabId == null;
  }
}
