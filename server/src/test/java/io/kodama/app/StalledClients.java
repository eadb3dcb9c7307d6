package io.kodama.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Clients that send some bytes, and then neither send nor read. Thread-safe. */
final class StalledClients implements AutoCloseable {
  private final InetSocketAddress server;
  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();

  StalledClients(URI url) {
    this.server = new InetSocketAddress(url.getHost(), url.getPort());
  }

  /** Returns the start of a request whose body has the given length. */
  static String head(String methodAndPath, String token, int length) {
    return "%s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\nContent-Length: %d\r\n\r\n"
        .formatted(methodAndPath, token, length);
  }

  void open(int count, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    for (int i = 0; i < count; i++) {
      Socket socket = connect();
      try {
        socket.getOutputStream().write(bytes);
      } catch (IOException _) {
        // The server may close the connection of a client that exceeds a limit.
      }
    }
  }

  private Socket connect() {
    Socket socket = new Socket();
    sockets.add(socket);
    try {
      socket.setReceiveBufferSize(4_096);
      socket.connect(server);
      return socket;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
