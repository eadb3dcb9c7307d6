package io.kodama.core.store;

import io.kodama.model.Message;

/**
 * A message in a per-user list that spans rooms.
 *
 * @param position the entry's numeric key
 * @param cursor continues the list after this entry
 */
public record ListedMessage(Message message, long position, String cursor) {

  /** Creates an entry of a list that is ordered by the key alone. */
  public ListedMessage(Message message, long position) {
    this(message, position, Long.toString(position));
  }
}
