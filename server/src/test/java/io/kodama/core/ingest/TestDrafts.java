package io.kodama.core.ingest;

import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** Test drafts whose content is their number. */
public final class TestDrafts {

  public static final RoomId ROOM = new RoomId(7);

  private TestDrafts() {}

  public static Draft draft(RoomId room, int number) {
    return new DraftBuilder(
            room,
            new UserId(3),
            Integer.toString(number),
            Instant.ofEpochMilli(1_790_000_000_000L + number))
        .clientId(new UUID(room.value(), number))
        .origin(new Draft.Origin("gateway-1", 42))
        .build();
  }

  public static List<Draft> drafts(RoomId room, int from, int to) {
    return IntStream.range(from, to).mapToObj(number -> draft(room, number)).toList();
  }

  /** Returns the first room that maps to the partition. */
  public static RoomId roomOf(int partition, int partitions) {
    return IntStream.iterate(1, id -> id + 1)
        .mapToObj(RoomId::new)
        .filter(room -> RoomPartitioner.partitionOf(room, partitions) == partition)
        .findFirst()
        .orElseThrow();
  }
}
