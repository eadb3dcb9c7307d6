package io.kodama.core.ingest.rabbit;

import io.kodama.model.Draft;
import io.kodama.model.MessageExtras;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures encoding drafts into one ingest log frame (gateway) and decoding it (worker). */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class BatchBenchmark {

  /** Number of 100-character drafts per frame. */
  @Param({"1", "100"})
  public int drafts;

  private List<Draft> batch = List.of();
  private byte[] frame = {};

  @Setup
  public void setUp() {
    List<Draft> created = new ArrayList<>();
    for (int i = 0; i < drafts; i++) {
      created.add(
          new Draft(
              new RoomId(123_456_789_012_345_678L + i),
              new UserId(123_456_789_012_345_670L + i),
              new UUID(0x018f6b2e7c1a4b7eL, 0x9b3c2f1e5d4c3b2aL + i),
              "text",
              "x".repeat(100),
              Instant.ofEpochMilli(1_767_225_600_000L + i),
              new Draft.Origin("gateway-1-5f2c", 40_000 + i),
              Placement.PLAIN,
              List.of(),
              List.of(),
              MessageExtras.NONE,
              /* importedState= */ null,
              /* keepsThreadUnread= */ false));
    }
    batch = List.copyOf(created);
    frame = encode();
  }

  @Benchmark
  public byte[] encode() {
    List<byte[]> parts = new ArrayList<>(batch.size());
    for (Draft draft : batch) {
      parts.add(IngestFrameCodec.encode(draft));
    }
    return IngestFrameCodec.frame(parts);
  }

  @Benchmark
  public Object decode() {
    return IngestFrameCodec.decode(frame);
  }
}
