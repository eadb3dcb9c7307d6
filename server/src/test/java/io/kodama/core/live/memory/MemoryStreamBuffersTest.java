package io.kodama.core.live.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.live.StreamBuffers;
import io.kodama.core.live.StreamBuffers.StreamKey;
import io.kodama.core.live.StreamBuffersContractTest;
import io.kodama.model.RoomId;
import org.junit.jupiter.api.Test;

class MemoryStreamBuffersTest extends StreamBuffersContractTest {

  private final StreamBuffers buffers = new MemoryStreamBuffers();

  @Override
  protected StreamBuffers buffers() {
    return buffers;
  }

  @Test
  void shouldEvictTheLongestBufferWhenTheTextsExceedTheirShare() {
    StreamBuffers small = new MemoryStreamBuffers(6);
    StreamKey longest = new StreamKey(new RoomId(8), 1);
    small.compareAndAppend(key, 0, "ab", 2, NOW);
    small.compareAndAppend(longest, 0, "abcd", 4, NOW);
    small.compareAndAppend(key, 2, "c", 3, NOW);
    small.compareAndAppend(key, 3, "def", 6, NOW);
    assertThat(small.listLocal()).containsExactly(key);
  }

  @Test
  void shouldEvictTheLeastRecentlyUsedBuffer() {
    RoomId room = new RoomId(8);
    buffers.compareAndAppend(key, 0, "a", 1, NOW);
    for (int seq = 1; seq <= 2 * StreamBuffers.MAX_STREAMS; seq++) {
      buffers.compareAndAppend(new StreamKey(room, seq), 0, "b", 1, NOW);
      assertThat(buffers.read(key, 0)).isPresent();
    }
    assertThat(buffers.read(new StreamKey(room, 1), 0)).isEmpty();
  }
}
