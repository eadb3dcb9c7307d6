package io.kodama.core.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.gateway.socket.ConnectionRateLimits;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.RawJson;
import io.kodama.platform.config.Rate;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionRateLimitsTest {

  @ParameterizedTest
  @CsvSource({"200, 2048", "8000, 256", "65536, 32"})
  void shouldLimitCallSignalsBySizeAndSeparately(int bytes, int burst) {
    ConnectionRateLimits limits =
        new ConnectionRateLimits(GatewayFixture.config(Rate.perSecond(1, 1)));
    ClientFrame signal = new ClientFrame.Signal("1", "a:1", new RawJson(new byte[bytes]));
    for (int i = 0; i < burst; i++) {
      assertThat(limits.tryAcquire(signal, 0)).isNull();
    }

    assertThat(limits.tryAcquire(signal, 0)).isPositive();
    assertThat(limits.tryAcquire(new ClientFrame.Ping(), 0)).isNull();
    assertThat(limits.tryAcquire(signal, Duration.ofSeconds(1).toNanos())).isNull();
  }
}
