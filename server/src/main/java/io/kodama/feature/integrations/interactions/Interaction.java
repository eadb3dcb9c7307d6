package io.kodama.feature.integrations.interactions;

import io.kodama.core.user.UserStore.User;
import io.kodama.model.Room;

/**
 * The context of a slash command or a button press.
 *
 * @param user the member who waits for the response
 * @param baseUrl the server's public URL
 * @param asksConfirmation whether to return a button's {@link ButtonConfirmation}, if it has one,
 *     instead of calling the bot
 */
public record Interaction(Room room, User user, String baseUrl, boolean asksConfirmation) {}
