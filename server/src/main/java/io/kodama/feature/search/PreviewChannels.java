package io.kodama.feature.search;

import io.kodama.feature.search.SearchStore.NamedRoom;
import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The public channels that a search with previews includes, as of a position in the change log.
 * Each search reads only the rooms that have changed since. Immutable.
 *
 * @param position null if nothing is loaded
 * @param channels the most recently active first
 */
record PreviewChannels(@Nullable String position, List<Channel> channels) {

  static final int MAX_CHANNELS = 10_000;
  static final PreviewChannels NONE = new PreviewChannels(null, List.of());

  record Channel(NamedRoom room, Instant lastMessageAt) {}

  /**
   * Returns the channels at a later position.
   *
   * @param changed all rooms that have changed, including deleted ones
   * @param current those of them that are public channels with messages
   */
  PreviewChannels advance(String next, Set<RoomId> changed, List<Channel> current) {
    if (changed.isEmpty() && current.isEmpty()) {
      return new PreviewChannels(next, channels);
    }
    return new PreviewChannels(
        next,
        Stream.concat(
                current.stream(),
                channels.stream().filter(known -> !changed.contains(known.room().roomId())))
            .sorted(Comparator.comparing(Channel::lastMessageAt).reversed())
            .limit(MAX_CHANNELS)
            .toList());
  }
}
