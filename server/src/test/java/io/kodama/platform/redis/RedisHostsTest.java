package io.kodama.platform.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.resource.EpollProvider;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.dns.DnsServerAddresses;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class RedisHostsTest {

  /** Less than Netty's default timeout. */
  private static final long TIMEOUT_MILLIS = 4000;

  @Test
  void shouldTimeOutUnansweredDnsLookupQuickly() throws Exception {
    EventLoopGroup loops =
        EpollProvider.isAvailable()
            ? EpollProvider.getResources().newEventLoopGroup(1, Thread::new)
            : new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      var servers =
          DnsServerAddresses.singleton((InetSocketAddress) silent.getLocalSocketAddress());
      try (AddressResolverGroup<InetSocketAddress> hosts =
          RedisDnsResolver.create(host -> servers.stream())) {
        var resolution =
            hosts
                .getResolver(loops.next())
                .resolve(InetSocketAddress.createUnresolved("sentinel-1.test.", 26379));

        assertThat(resolution.await(TIMEOUT_MILLIS)).isTrue();
        assertThat(resolution.cause()).hasMessageContaining("sentinel-1.test");
      }
    } finally {
      loops.shutdownGracefully();
    }
  }
}
