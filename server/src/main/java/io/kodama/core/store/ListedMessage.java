package io.kodama.core.store;

import io.kodama.model.Message;

/**
 * A message in a per-user list that spans rooms.
 *
 * @param position the sort key; the list is in descending order
 */
public record ListedMessage(Message message, long position) {

  /** Returns the cursor for the page after this entry. */
  public String cursor() {
    return Long.toString(position);
  }
}
