package io.kodama.core.delivery.redis;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A TCP proxy between a client and Redis that can drop the Redis side of its connections without
 * closing the client side, like a firewall that loses its state.
 */
final class BlackholeProxy implements AutoCloseable {

  private final int redisPort;
  private final ServerSocket serverSocket =
      new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final Set<Socket> clientSockets = ConcurrentHashMap.newKeySet();
  private final Set<Socket> redisSockets = ConcurrentHashMap.newKeySet();

  BlackholeProxy(int redisPort) throws IOException {
    this.redisPort = redisPort;
    Thread.ofVirtual().start(this::accept);
  }

  /** Rewrites a Redis URI to go through this proxy. */
  String proxiedUri(String uri) {
    return uri.replace(":" + redisPort, ":" + serverSocket.getLocalPort());
  }

  /** Silently drops all existing connections, so that their clients receive no further replies. */
  void dropAll() throws IOException {
    for (Socket one : redisSockets) {
      one.close();
    }
  }

  private void accept() {
    try {
      while (true) {
        Socket client = serverSocket.accept();
        Socket redis = new Socket(InetAddress.getLoopbackAddress(), redisPort);
        clientSockets.add(client);
        redisSockets.add(redis);
        Thread.ofVirtual().start(() -> pump(client, redis));
        Thread.ofVirtual().start(() -> pump(redis, client));
      }
    } catch (IOException closed) {
      // The proxy was closed.
    }
  }

  private static void pump(Socket from, Socket to) {
    byte[] buffer = new byte[64 << 10];
    try (InputStream in = from.getInputStream()) {
      OutputStream out = to.getOutputStream();
      int read;
      while ((read = in.read(buffer)) >= 0) {
        if (!to.isClosed()) {
          out.write(buffer, 0, read);
        }
      }
    } catch (IOException lost) {
      // Expected. The other side is deliberately left open.
    }
  }

  @Override
  public void close() throws IOException {
    serverSocket.close();
    dropAll();
    for (Socket one : clientSockets) {
      one.close();
    }
  }
}
