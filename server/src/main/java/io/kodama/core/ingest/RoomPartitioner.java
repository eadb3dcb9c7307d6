package io.kodama.core.ingest;

import io.kodama.model.RoomId;

/**
 * Maps rooms to partitions. Changing the mapping or the partition count of a log in use breaks its
 * ordering.
 */
public final class RoomPartitioner {

  private RoomPartitioner() {}

  /**
   * Returns the partition of a room, by Fibonacci hashing of its id (Knuth, The Art of Computer
   * Programming 3, 6.4). Room ids consist of a time and a counter, so their low bits alone are not
   * evenly distributed.
   */
  public static int partitionOf(RoomId room, int partitions) {
    return (int) Math.unsignedMultiplyHigh(room.value() * 0x9E3779B97F4A7C15L, partitions);
  }
}
