package io.kodama.core.uploads;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where clamd listens.
 *
 * @param location a host, or the path of a Unix domain socket
 * @param port 0 for a socket path
 */
public record ClamdAddress(String location, int port) {

  private static final Pattern TCP =
      Pattern.compile("([\\w.-]+|\\[[\\p{XDigit}:.]+]):([1-9]\\d{0,4})");

  static ClamdAddress parse(String text) {
    if (text.startsWith("/")) {
      return new ClamdAddress(Path.of(text).toString(), 0);
    }
    Matcher tcp = TCP.matcher(text);
    if (!tcp.matches() || Integer.parseInt(tcp.group(2)) > 65_535) {
      throw new IllegalArgumentException("not a socket path or HOST:PORT");
    }
    return new ClamdAddress(tcp.group(1), Integer.parseInt(tcp.group(2)));
  }

  SocketAddress resolve() throws UnknownHostException {
    return port == 0
        ? UnixDomainSocketAddress.of(location)
        : new InetSocketAddress(InetAddress.getByName(location), port);
  }

  @Override
  public String toString() {
    return port == 0 ? location : location + ":" + port;
  }
}
