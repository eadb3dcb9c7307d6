package io.kodama.bench.workday;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Assigns each user to one channel with all users, 2 rooms of 500, 4 of 100, 8 of 20 and 10 of 4.
 */
public final class RoomLayout {

  /** The size of each of a user's rooms, by slot. Slot 0 is the channel with all users. */
  private static final int[] SIZES = {
    Integer.MAX_VALUE,
    500,
    500,
    100,
    100,
    100,
    100,
    20,
    20,
    20,
    20,
    20,
    20,
    20,
    20,
    4,
    4,
    4,
    4,
    4,
    4,
    4,
    4,
    4,
    4
  };

  static final int ROOMS_PER_USER = SIZES.length;

  /**
   * @param slot the index of the room among the rooms of each of its members
   * @param members the zero-based user numbers
   */
  record Members(int slot, List<Integer> members) {}

  private RoomLayout() {}

  /** Returns the average number of gateways that hold a member of the room of a post. */
  public static double gatewaysPerPost(int gateways) {
    return Arrays.stream(SIZES)
        .skip(1)
        .mapToDouble(size -> gateways * (1 - Math.pow(1 - 1.0 / gateways, size)))
        .average()
        .orElseThrow();
  }

  /**
   * Partitions the shuffled users once for each slot. If the size does not divide the number of
   * users, the rooms of that slot are smaller. The first room is the channel with all users.
   */
  static List<Members> of(int users, long seed) {
    return of(users, users, seed);
  }

  /** Shuffles only within departments of consecutive users. Their size must divide the users. */
  static List<Members> of(int users, int departmentSize, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    int[] order = IntStream.range(0, users).toArray();
    List<Members> rooms = new ArrayList<>();
    for (int slot = 0; slot < ROOMS_PER_USER; slot++) {
      for (int first = 0; first < users; first += departmentSize) {
        shuffle(order, first, departmentSize, random);
      }
      long count = Math.ceilDiv(users, SIZES[slot]);
      for (long room = 0; room < count; room++) {
        int from = (int) (room * users / count);
        int to = (int) ((room + 1) * users / count);
        rooms.add(new Members(slot, Arrays.stream(order, from, to).sorted().boxed().toList()));
      }
    }
    return rooms;
  }

  static void shuffle(int[] values, SplittableRandom random) {
    shuffle(values, 0, values.length, random);
  }

  private static void shuffle(int[] values, int first, int count, SplittableRandom random) {
    for (int i = first + count - 1; i > first; i--) {
      int other = first + random.nextInt(i - first + 1);
      int value = values[i];
      values[i] = values[other];
      values[other] = value;
    }
  }
}
