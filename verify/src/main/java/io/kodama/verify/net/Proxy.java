package io.kodama.verify.net;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;

/**
 * One TCP network between two parts, on the loopback address, that passes everything on until it is
 * told otherwise. Any thread; two virtual threads a connection.
 */
public final class Proxy implements AutoCloseable {

  private static final int BUFFER = 64 * 1024;
  private static final int CONNECT_MILLIS = 2_000;

  /** What the network does. */
  private enum State {
    OPEN,
    /** Nothing passes, and nobody is told: what is sent waits, new connections hang. */
    SILENT,
    /** No connection stands, new ones are refused at once. */
    CUT
  }

  private final ServerSocket listener;
  private final int target;
  private final LongConsumer sleepNanos;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Set<Pair> pairs = ConcurrentHashMap.newKeySet();
  private State state = State.OPEN;
  private volatile long delayNanos;

  /** The two sockets of one connection. */
  private record Pair(Socket client, Socket server) {

    void close() {
      quietly(client);
      quietly(server);
    }

    private static void quietly(Socket socket) {
      try {
        socket.setSoLinger(true, 0); // ends with a reset, as a network that is gone does
        socket.close();
      } catch (IOException e) {
        // It is closed already, which is what was wanted.
        return;
      }
    }
  }

  /** Opens a network to a loopback port. */
  public Proxy(int target) {
    this(target, LockSupport::parkNanos);
  }

  /** Opens a proxy that waits out each {@linkplain #delay delay} with the given function. */
  Proxy(int target, LongConsumer sleepNanos) {
    this.target = target;
    this.sleepNanos = sleepNanos;
    try {
      listener = new ServerSocket();
      listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1024);
    } catch (IOException e) {
      throw new UncheckedIOException("no port to listen on", e);
    }
    Thread.ofVirtual().name("proxy-" + port()).start(this::accept);
  }

  /** Where the near end listens. */
  public int port() {
    return listener.getLocalPort();
  }

  public void cut() {
    set(State.CUT);
    reset();
  }

  public void silence() {
    set(State.SILENT);
  }

  /** Each piece waits so long on its way. */
  public void delay(Duration time) {
    delayNanos = time.toNanos();
  }

  /** All is well again. */
  public void heal() {
    delayNanos = 0;
    set(State.OPEN);
  }

  /** Ends every connection with a reset; new ones may come at once. */
  public void reset() {
    pairs.forEach(Pair::close);
  }

  /** On every connection the near end says that it will send no more; the other way stays open. */
  public void halfClose() {
    for (Pair pair : pairs) {
      try {
        pair.server().shutdownOutput();
      } catch (IOException e) {
        pair.close();
      }
    }
  }

  /** Returns whether {@link #silence} is holding back data or a new connection. */
  boolean isHoldingBack() {
    lock.lock();
    try {
      return lock.hasWaiters(changed);
    } finally {
      lock.unlock();
    }
  }

  private void set(State next) {
    lock.lock();
    try {
      state = next;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Waits while the network is silent; whether it passes anything then. */
  private boolean passes() throws InterruptedException {
    lock.lock();
    try {
      while (state == State.SILENT && !listener.isClosed()) {
        changed.await();
      }
      return state == State.OPEN;
    } finally {
      lock.unlock();
    }
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket client = listener.accept();
        Thread.ofVirtual().name("proxy-" + port()).start(() -> connect(client));
      } catch (IOException e) {
        return; // closed
      }
    }
  }

  private void connect(Socket client) {
    Pair pair = new Pair(client, new Socket());
    pairs.add(pair);
    try {
      if (!passes()) {
        throw new IOException("cut");
      }
      pair.server()
          .connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), target), CONNECT_MILLIS);
      client.setTcpNoDelay(true);
      pair.server().setTcpNoDelay(true);
      Thread back =
          Thread.ofVirtual().name("proxy-back").start(() -> pump(pair, pair.server(), client));
      pump(pair, client, pair.server());
      back.join();
    } catch (IOException e) {
      pair.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      pair.close();
      pairs.remove(pair);
    }
  }

  private void pump(Pair pair, Socket from, Socket to) {
    byte[] buffer = new byte[BUFFER];
    try {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        long delay = delayNanos;
        if (delay > 0) {
          sleepNanos.accept(delay);
        }
        if (!passes()) {
          throw new IOException("cut");
        }
        out.write(buffer, 0, read);
      }
      to.shutdownOutput();
    } catch (IOException e) {
      pair.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      pair.close();
    }
  }

  @Override
  public void close() {
    try {
      listener.close();
    } catch (IOException e) {
      throw new UncheckedIOException("a listener cannot be closed", e);
    }
    cut();
  }
}
