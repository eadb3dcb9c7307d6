package io.kodama.core.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.rest.BodyPipe.State;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BodyPipeTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final BodyPipe pipe = new BodyPipe();

  private static ByteBuffer bytes(String text) {
    return StandardCharsets.UTF_8.encode(text);
  }

  @Test
  void shouldDeliverAllBytesInOrderForAnyChunkSize() throws Exception {
    byte[] all = new byte[3_000_000];
    new Random(1).nextBytes(all);
    Thread loop =
        Thread.ofPlatform()
            .start(
                () -> {
                  Random random = new Random(2);
                  for (int at = 0; at < all.length; ) {
                    int size = Math.min(all.length - at, random.nextInt(20_000));
                    ByteBuffer bytes = ByteBuffer.wrap(all, at, size);
                    while (bytes.hasRemaining()) {
                      pipe.write(bytes);
                    }
                    at += size;
                  }
                  pipe.end(State.ENDED);
                });

    ByteArrayOutputStream read = new ByteArrayOutputStream();
    byte[] buffer = new byte[50_000];
    while (pipe.await(TIMEOUT) == State.OPEN || pipe.available() > 0) {
      read.write(buffer, 0, pipe.read(buffer, 0, buffer.length));
    }
    loop.join();

    assertThat(read.toByteArray()).isEqualTo(all);
  }

  @Test
  void shouldNotAcceptMoreThanCapacity() {
    ByteBuffer large = ByteBuffer.allocate(BodyPipe.CAPACITY + 10);

    pipe.write(large);
    pipe.write(large);
    assertThat(large.remaining()).isEqualTo(10);
    pipe.read(new byte[4], 0, 4);
    pipe.write(large);
    assertThat(large.remaining()).isEqualTo(6);
  }

  @Test
  void shouldReportEndAfterBufferedBytes() throws Exception {
    pipe.write(bytes("abc"));
    pipe.end(State.CUT);
    pipe.end(State.ENDED);

    assertThat(pipe.read(new byte[9], 0, 9)).isEqualTo(3);
    assertThat(pipe.await(TIMEOUT)).isEqualTo(State.CUT);
    assertThat(new BodyPipe().await(Duration.ZERO)).as("nothing comes").isNull();
  }

  @Test
  void shouldAcceptNothingAfterBufferIsReleased() {
    pipe.write(bytes("late"));
    pipe.release();
    pipe.release();
    BodyPipe next = new BodyPipe();
    next.write(bytes("next"));

    assertThat(pipe.free()).isNotPositive();
    byte[] read = new byte[4];
    assertThat(next.read(read, 0, 4)).isEqualTo(4);
    assertThat(read).asString().isEqualTo("next");
    assertThat(new BodyPipe().free()).isEqualTo(BodyPipe.CAPACITY);
  }
}
