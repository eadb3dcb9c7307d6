package io.kodama.core.store;

import io.kodama.model.Message;

/**
 * A message in a per-user list that spans rooms.
 *
 * @param place the sort key; the list is in descending order
 */
public record Listed(Message message, long place) {

  /** Returns the cursor for the page after this entry. */
  public String cursor() {
    return Long.toString(place);
  }
}
