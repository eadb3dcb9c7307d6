package io.kodama.core.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.live.StreamBuffers.Snapshot;
import io.kodama.core.live.StreamBuffers.StreamKey;
import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The contract of {@link StreamBuffers}. */
public abstract class StreamBuffersContractTest {

  private static final AtomicLong SEQS = new AtomicLong();
  protected static final Instant NOW = Instant.ofEpochMilli(1_700_000_000_123L);

  protected final StreamKey key = new StreamKey(new RoomId(7), SEQS.incrementAndGet());

  protected abstract StreamBuffers buffers();

  @Test
  void shouldReturnAnyTailOfAnyCodeUnits() {
    Random random = new Random(44);
    StringBuilder text = new StringBuilder();
    for (int size : new int[] {0, 1, 511, 512, 0, 3, 2_000, 7}) {
      int offset = text.length();
      random.ints(size, 0, 1 << 16).forEach(unit -> text.append((char) unit));
      assertThat(buffers().compareAndAppend(key, offset, text.substring(offset), size, NOW))
          .isTrue();
      for (int tail : new int[] {0, 1, 512, 700, Integer.MAX_VALUE}) {
        String expected = text.substring(Math.max(0, text.length() - tail));
        assertThat(buffers().read(key, tail))
            .contains(new Snapshot(text.length(), size, expected, NOW, false, false));
      }
    }
  }

  @Test
  void shouldAppendOnlyAtTheEndOfAnUnsealedText() {
    assertThat(buffers().compareAndAppend(key, 1, "b", 2, NOW)).isFalse();
    assertThat(buffers().seal(key)).isEmpty();
    assertThat(buffers().compareAndAppend(key, 0, "a", 1, NOW)).isTrue();
    assertThat(buffers().compareAndAppend(key, 0, "b", 1, NOW)).isFalse();
    assertThat(buffers().seal(key)).contains(new Snapshot(1, 1, "a", NOW, true, false));
    assertThat(buffers().compareAndAppend(key, 1, "b", 2, NOW)).isFalse();
    buffers().remove(key);
    assertThat(buffers().read(key, 1)).isEmpty();
  }
}
