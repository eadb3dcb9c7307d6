package io.kodama.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the attribution of Redis commands. */
class RedisMonitorTest {
  @Test
  void shouldCountCommandsOfScriptForItsCaller() {
    String output =
        """
        +OK
        +1.1 [0 127.0.0.1:4001] "EVALSHA" "abc"
        +1.2 [0 lua] "PUBLISH" "a" "b"
        +1.3 [0 127.0.0.1:4002] "GET" "a"
        """;

    assertThat(RedisMonitor.count(output)).isEqualTo(Map.of(4001, 2, 4002, 1));
  }
}
