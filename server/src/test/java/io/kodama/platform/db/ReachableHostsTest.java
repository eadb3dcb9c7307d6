package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.platform.runtime.HostResolver;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReachableHostsTest {

  private final JdbcHostFilter reachable =
      new JdbcHostFilter(new HostResolver(ReachableHostsTest::resolve, Duration.ofMinutes(1)));

  private static InetAddress[] resolve(String host) throws UnknownHostException {
    if (host.startsWith("gone")) {
      throw new UnknownHostException(host);
    }
    return new InetAddress[] {InetAddress.getLoopbackAddress()};
  }

  @Test
  void shouldOmitUnresolvableHosts() {
    assertThat(reachable.filter("jdbc:postgresql://gone-1:5432,b,gone-2,[::1]:5433/kodama?a=b,c"))
        .isEqualTo("jdbc:postgresql://b,[::1]:5433/kodama?a=b,c");
  }

  @Test
  void shouldKeepUrlWhenNoHostResolves() {
    for (String url :
        new String[] {
          "jdbc:postgresql://gone-1,gone-2/kodama", "jdbc:postgresql://gone/kodama", "jdbc:other"
        }) {
      assertThat(reachable.filter(url)).isEqualTo(url);
    }
  }
}
