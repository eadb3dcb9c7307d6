package io.kodama.feature.ldap;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import javax.net.SocketFactory;

/**
 * Sets a read timeout on new sockets. Without one, the LDAP SDK waits forever for the LDAPS
 * handshake of a hung server.
 */
final class ReadTimeoutSocketFactory extends SocketFactory {
  private final SocketFactory delegate;
  private final Duration timeout;

  ReadTimeoutSocketFactory(SocketFactory delegate, Duration timeout) {
    this.delegate = delegate;
    this.timeout = timeout;
  }

  @Override
  public Socket createSocket() throws IOException {
    return withTimeout(delegate.createSocket());
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    return withTimeout(delegate.createSocket(host, port));
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress localHost, int localPort)
      throws IOException {
    return withTimeout(delegate.createSocket(host, port, localHost, localPort));
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    return withTimeout(delegate.createSocket(host, port));
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort)
      throws IOException {
    return withTimeout(delegate.createSocket(host, port, localHost, localPort));
  }

  private Socket withTimeout(Socket socket) throws IOException {
    socket.setSoTimeout(Math.toIntExact(timeout.toMillis()));
    return socket;
  }
}
