package io.kodama.core.api.history;

import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.postgres.StoredMessages;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds a room's first message at or after a time. Neither message store has an index by time, so
 * the search reads samples and narrows the range around the closest ones: four reads for a million
 * messages.
 *
 * <p>An import can append older messages to a room. The search therefore compares all samples,
 * which a binary search would not. It can miss such a block only if that has less than 1/64 of the
 * room's messages.
 */
public final class TimeSearch {

  private static final int SAMPLES = 64;

  /** Bounds the work for timestamps in random order. */
  private static final int MAX_READS = 12;

  private TimeSearch() {}

  /**
   * Returns the {@code seq} that precedes the first message at or after a time, or the room's last
   * {@code seq} if all messages are older.
   */
  public static long seqBefore(
      StoredMessages messages, RoomId room, RoomStore.RoomVersion version, Instant time) {
    return seqBefore(
        version.expiredSeq(),
        version.lastSeq(),
        time,
        seqs ->
            messages
                .readAt(
                    seqs.stream().map(seq -> new MessagePosition(room, seq)).toList(),
                    MessageFields.METADATA)
                .values()
                .stream()
                .collect(Collectors.toMap(Message::seq, Message::timestamp)));
  }

  static long seqBefore(
      long expiredSeq,
      long lastSeq,
      Instant time,
      Function<Set<Long>, Map<Long, Instant>> readTimes) {
    NavigableMap<Long, Instant> known =
        new TreeMap<>(Map.of(expiredSeq, Instant.MIN, lastSeq + 1, Instant.MAX));
    Comparator<Map.Entry<Long, Instant>> order =
        Map.Entry.<Long, Instant>comparingByValue().thenComparing(Map.Entry.comparingByKey());
    for (int reads = 0; ; reads++) {
      long before =
          known.entrySet().stream()
              .filter(entry -> entry.getValue().isBefore(time))
              .max(order)
              .orElseThrow()
              .getKey();
      long after =
          known.entrySet().stream()
              .filter(entry -> !entry.getValue().isBefore(time))
              .min(order)
              .orElseThrow()
              .getKey();
      Set<Long> seqs = new TreeSet<>();
      addSamples(seqs, before, Objects.requireNonNull(known.higherKey(before)));
      addSamples(seqs, Objects.requireNonNull(known.lowerKey(after)), after);
      if (seqs.isEmpty() || reads == MAX_READS) {
        return after - 1;
      }
      known.putAll(readTimes.apply(seqs));
    }
  }

  /**
   * Adds evenly spaced positions between two exclusive bounds, including the first and the last.
   */
  private static void addSamples(Set<Long> seqs, long low, long high) {
    for (int i = 0; i <= SAMPLES && low + 1 < high; i++) {
      seqs.add(low + 1 + (high - low - 2) * i / SAMPLES);
    }
  }
}
