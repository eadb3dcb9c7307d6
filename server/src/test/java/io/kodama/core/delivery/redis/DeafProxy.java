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
 * Stands between a client and Redis, and can lose the far half of its connections without a word to
 * the near half, as a firewall that forgets does.
 */
final class DeafProxy implements AutoCloseable {

  private final int redisPort;
  private final ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final Set<Socket> near = ConcurrentHashMap.newKeySet();
  private final Set<Socket> far = ConcurrentHashMap.newKeySet();

  DeafProxy(int redisPort) throws IOException {
    this.redisPort = redisPort;
    Thread.ofVirtual().start(this::accept);
  }

  /** Leads to what another address leads to, through this. */
  String instead(String uri) {
    return uri.replace(":" + redisPort, ":" + listening.getLocalPort());
  }

  /** From now on clients are not answered on the connections that they have. */
  void loseAll() throws IOException {
    for (Socket one : far) {
      one.close();
    }
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listening.accept();
        Socket redis = new Socket(InetAddress.getLoopbackAddress(), redisPort);
        near.add(client);
        far.add(redis);
        Thread.ofVirtual().start(() -> pump(client, redis));
        Thread.ofVirtual().start(() -> pump(redis, client));
      }
    } catch (IOException closed) {
      // The test is over.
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
      // That is what this is for: the other half is not told.
    }
  }

  @Override
  public void close() throws IOException {
    listening.close();
    loseAll();
    for (Socket one : near) {
      one.close();
    }
  }
}
