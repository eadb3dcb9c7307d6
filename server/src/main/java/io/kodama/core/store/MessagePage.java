package io.kodama.core.store;

import io.kodama.model.Message;
import java.util.List;

/**
 * A page of history.
 *
 * @param messages ascending by {@code seq}, without gaps, in their present state
 * @param hasMore whether there is more in the direction asked for
 * @param rev up to which change of the room the messages are as they are now
 */
public record MessagePage(List<Message> messages, boolean hasMore, long rev) {}
