package io.kodama.client.http;

import java.util.List;

/**
 * A user's arrangement of the room list, shared by all of their devices.
 *
 * @param rev starts at 0 and increases with each update
 * @param sections at most 50
 * @param favorites the IDs of the favorite rooms
 */
public record Sidebar(long rev, List<Section> sections, List<String> favorites) {

  /** A named list of rooms. */
  public record Section(String name, List<String> roomIds, boolean collapsed) {}
}
