package io.kodama.core.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.platform.db.StoreUnavailableException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class ContactPointsTest {

  private static InetAddress[] lookUp(String host) throws UnknownHostException {
    if (!host.equals("nodes")) {
      throw new UnknownHostException(host);
    }
    return new InetAddress[] {
      InetAddress.getByAddress(host, new byte[] {127, 0, 0, 2}),
      InetAddress.getByAddress(host, new byte[] {127, 0, 0, 3})
    };
  }

  @Test
  void shouldUseAllAddressesAndSkipUnknownNames() {
    assertThat(ContactPoints.resolve(List.of("gone:9042", "nodes:9142"), ContactPointsTest::lookUp))
        .map(String::valueOf)
        .containsExactly("nodes/127.0.0.2:9142", "nodes/127.0.0.3:9142");
  }

  @Test
  void shouldFailWhenNoNameResolves() {
    assertThatThrownBy(() -> ContactPoints.resolve(List.of("gone:9042"), ContactPointsTest::lookUp))
        .isInstanceOf(StoreUnavailableException.class)
        .hasMessageContaining("cassandra.nodes");
  }
}
