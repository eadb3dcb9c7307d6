package io.kodama.core.store;

import io.kodama.model.Message;
import java.util.List;

/**
 * A page of history.
 *
 * @param messages in their current state, ascending by {@code seq}, without gaps
 * @param hasMore whether there are more messages in the requested direction
 * @param rev the room revision up to which the messages are current
 */
public record MessagePage(List<Message> messages, boolean hasMore, long rev) {}
