package io.kodama.platform.outbound;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The HTTP proxy of {@code outbound.proxy}. Like the trust store, it applies to the whole process:
 * it becomes the JVM's default selector, so a library cannot bypass it by accident. Immutable.
 */
public final class OutboundProxy extends ProxySelector {

  private final InetSocketAddress address;
  private final Optional<String> authorization;
  private final ProxyExceptions exceptions;

  /**
   * @param url a result of {@link #parseUrl}
   */
  OutboundProxy(URI url, ProxyExceptions exceptions) {
    this.address = InetSocketAddress.createUnresolved(url.getHost(), url.getPort());
    this.authorization =
        Optional.ofNullable(url.getUserInfo())
            .map(
                user ->
                    "Basic "
                        + Base64.getEncoder()
                            .encodeToString(user.getBytes(StandardCharsets.UTF_8)));
    this.exceptions = exceptions;
  }

  /** Parses {@code http://[user:password@]host:port}. The exception never quotes the text. */
  static URI parseUrl(String text) {
    return toUri(text)
        .filter(url -> "http".equals(url.getScheme()) && url.getHost() != null)
        .filter(url -> url.getPort() > 0 && url.getPort() <= 65_535)
        .filter(
            url ->
                url.getRawPath().length() <= 1
                    && url.getRawQuery() == null
                    && url.getRawFragment() == null)
        .filter(url -> url.getRawUserInfo() == null || url.getRawUserInfo().contains(":"))
        .orElseThrow(() -> new IllegalArgumentException("not a proxy URL"));
  }

  private static Optional<URI> toUri(String text) {
    try {
      return Optional.of(new URI(text));
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }

  /** Applies this proxy to the process. Must run before the first HTTP client is created. */
  public void install() {
    // By default, the JDK removes Basic credentials from CONNECT requests.
    System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
    setDefault(this);
  }

  /** Returns the proxy of this process, or empty if none is configured. */
  public static Optional<OutboundProxy> installed() {
    return getDefault() instanceof OutboundProxy proxy ? Optional.of(proxy) : Optional.empty();
  }

  /** Returns whether a request for the URL goes through the proxy. Does not use DNS. */
  boolean appliesTo(URI url) {
    boolean isHttp =
        "https".equalsIgnoreCase(url.getScheme()) || "http".equalsIgnoreCase(url.getScheme());
    return isHttp && (url.getHost() == null || !exceptions.contains(url.getHost()));
  }

  /** Returns the value of the {@code Proxy-Authorization} header. */
  Optional<String> authorization() {
    return authorization;
  }

  /** Returns that header for a library's own client, or empty if the URL bypasses the proxy. */
  public Optional<String> authorizationFor(URI url) {
    return authorization.filter(_ -> appliesTo(url));
  }

  @Override
  public List<Proxy> select(URI url) {
    return List.of(appliesTo(url) ? new Proxy(Proxy.Type.HTTP, address) : Proxy.NO_PROXY);
  }

  @Override
  public void connectFailed(URI url, SocketAddress proxy, IOException failure) {
    // There is no other route to try.
  }

  /** Omits the credentials. */
  @Override
  public String toString() {
    return address.getHostString() + ":" + address.getPort();
  }
}
