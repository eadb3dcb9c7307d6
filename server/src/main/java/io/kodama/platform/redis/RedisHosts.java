package io.kodama.platform.redis;

import io.lettuce.core.resource.Transports;
import io.netty.channel.socket.SocketChannel;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.dns.DnsAddressResolverGroup;
import io.netty.resolver.dns.DnsNameResolverBuilder;
import io.netty.resolver.dns.DnsServerAddressStreamProvider;
import io.netty.resolver.dns.DnsServerAddressStreamProviders;
import java.net.InetSocketAddress;

/**
 * How the addresses of Redis and its Sentinels are found. Sentinels are asked one after the other,
 * and one that is gone may have a name that no name server answers for: that is given up after a
 * second, where Netty by itself waits for five. Blocks nobody.
 */
final class RedisHosts {

  private static final long PATIENCE_MILLIS = 1000;

  private RedisHosts() {}

  static AddressResolverGroup<InetSocketAddress> lookup() {
    return lookup(DnsServerAddressStreamProviders.platformDefault());
  }

  static AddressResolverGroup<InetSocketAddress> lookup(DnsServerAddressStreamProvider servers) {
    return new DnsAddressResolverGroup(
        new DnsNameResolverBuilder()
            .datagramChannelType(Transports.datagramChannelClass())
            .socketChannelType(Transports.socketChannelClass().asSubclass(SocketChannel.class))
            .nameServerProvider(servers)
            .queryTimeoutMillis(PATIENCE_MILLIS));
  }
}
