package io.kodama.core.store;

import io.kodama.model.Message;

/**
 * A message in a list of one person that goes across rooms.
 *
 * @param place in the list, where the highest comes first
 */
public record Listed(Message message, long place) {

  /** What a page goes on from when the one before ended here. */
  public String cursor() {
    return Long.toString(place);
  }
}
