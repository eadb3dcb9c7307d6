package io.kodama.core.protocol;

import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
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

/**
 * Measures the hot-path frames: parsing a {@code send}, and encoding its ack and message frames.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class FramesBenchmark {

  private static final UUID CLIENT_ID = UUID.fromString("018f6b2e-7c1a-4b7e-9b3c-2f1e5d4c3b2a");

  /** Message length in characters. */
  @Param({"100", "2000"})
  public int chars;

  private byte[] send = {};
  private Message message = message("");
  private final String clientId = CLIENT_ID.toString();
  private final Instant now = Instant.parse("2026-01-01T12:34:56.789Z");

  private Message message(String content) {
    return new Message(
        new RoomId(123_456_789_012_345_678L),
        1_234_567,
        new MessageId(123_456_789_012_345_679L),
        new UserId(123_456_789_012_345_670L),
        CLIENT_ID,
        "text",
        content,
        now);
  }

  @Setup
  public void setUp() {
    String content = "Kodama hört 木霊. ".repeat(chars / 14 + 1).substring(0, chars);
    message = message(content);
    String text =
        String.format(
            "{\"type\":\"send\",\"client_id\":\"%s\",\"room_id\":\"%s\",\"content\":\"%s\"}",
            clientId, message.roomId(), content);
    send = text.getBytes(StandardCharsets.UTF_8);
  }

  @Benchmark
  public ClientFrame parseSend() {
    return ClientFrameParser.parse(send);
  }

  @Benchmark
  public byte[] encodeMessage() {
    return ServerFrames.message(message);
  }

  @Benchmark
  public byte[] encodeAck() {
    return ServerFrames.ack(clientId, now);
  }
}
