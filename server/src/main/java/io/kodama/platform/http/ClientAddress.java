package io.kodama.platform.http;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Where a request came from. What a proxy says is believed only of proxies that are trusted: the
 * header {@code X-Forwarded-For} is read from its end, past trusted proxies, to the first address
 * that is none, since everything before that can be made up by the client.
 */
public final class ClientAddress {

  private static final int MAX_CHARS = 64;

  private final Predicate<String> trustedProxy;

  public ClientAddress(Predicate<String> trustedProxy) {
    this.trustedProxy = trustedProxy;
  }

  /** Where a request came from; on its event loop. */
  public String of(HttpServerRequest request) {
    SocketAddress remote = request.remoteAddress();
    String host = remote == null ? null : remote.hostAddress();
    return of(
        host == null ? "unknown" : host,
        request.headers().getAll("X-Forwarded-For"),
        request.getHeader("X-Real-IP"));
  }

  /**
   * What the client calls the server, as {@code https://chat.example}; on the event loop of the
   * request. Of a proxy that is trusted it is believed that it speaks TLS.
   */
  public String serverOf(HttpServerRequest request) {
    SocketAddress remote = request.remoteAddress();
    boolean proxied = remote != null && trustedProxy.test(String.valueOf(remote.hostAddress()));
    boolean secure =
        request.isSSL()
            || (proxied && "https".equalsIgnoreCase(request.getHeader("X-Forwarded-Proto")));
    return (secure ? "https://" : "http://") + request.getHeader("Host");
  }

  /**
   * @param peer the other end of the connection
   * @param forwardedFor every header of that name, in the order of the request: a proxy may add a
   *     line of its own instead of adding to the one it got
   */
  String of(String peer, List<String> forwardedFor, @Nullable String realIp) {
    if (!trustedProxy.test(peer)) {
      return peer;
    }
    List<String> hops = List.of(String.join(",", forwardedFor).split(",", -1));
    for (String hop : hops.reversed()) {
      String address = hop.strip();
      if (!address.isEmpty() && !trustedProxy.test(address)) {
        return bounded(address);
      }
    }
    return realIp == null || realIp.isBlank() ? peer : bounded(realIp.strip());
  }

  /**
   * The part of an address that one party holds: all of an IPv4 address, of an IPv6 address its
   * first 64 bits, since whoever has one of these has them all (RFC 6177).
   */
  public static String network(String address) {
    return range(address, 32, 64);
  }

  /**
   * The part of the address space that one party can easily have: 256 addresses of IPv4, as hosts
   * rent out, and an IPv6 site (RFC 6177: 48 bits at most), which holds 65,536 networks.
   */
  public static String site(String address) {
    return range(address, 24, 48);
  }

  private static String range(String address, int bitsOf4, int bitsOf6) {
    try {
      byte[] bytes = InetAddress.ofLiteral(address).getAddress();
      int bits = bytes.length == 4 ? bitsOf4 : bitsOf6;
      Arrays.fill(bytes, bits / Byte.SIZE, bytes.length, (byte) 0);
      String first = InetAddress.getByAddress(bytes).getHostAddress();
      return bits == bytes.length * Byte.SIZE ? first : first + "/" + bits;
    } catch (IllegalArgumentException | UnknownHostException e) {
      return address;
    }
  }

  private static String bounded(String address) {
    return address.length() <= MAX_CHARS ? address : address.substring(0, MAX_CHARS);
  }
}
