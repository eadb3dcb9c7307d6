package io.kodama.verify.history;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * The append-only event log of one process. An event that a thread writes before an action precedes
 * every event that the action causes. Thread-safe.
 */
public final class EventLog implements AutoCloseable {

  private static final int BUFFER_SIZE = 1 << 20;

  private final ReentrantLock lock = new ReentrantLock();
  private final OutputStream out;
  private final long start = System.nanoTime();
  private final List<Consumer<Event>> listeners = new CopyOnWriteArrayList<>();
  private long written;
  private boolean closed;

  private EventLog(OutputStream out) {
    this.out = out;
  }

  public static EventLog create(Path file) {
    try {
      return new EventLog(new BufferedOutputStream(Files.newOutputStream(file), BUFFER_SIZE));
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to write the log " + file, e);
    }
  }

  /** Passes all later events to a listener, in order. The listener must not block. */
  public void subscribe(Consumer<Event> listener) {
    listeners.add(listener);
  }

  /** Returns the microseconds since the start of the run. */
  public long now() {
    return (System.nanoTime() - start) / 1000;
  }

  /**
   * Creates an event with the current time and appends it. Timestamps never decrease from line to
   * line. Nothing is written after the log is closed.
   */
  public <E extends Event> E write(LongFunction<E> event) {
    lock.lock();
    try {
      E stamped = event.apply(now());
      if (!closed) {
        out.write(EventCodec.encode(stamped));
        out.write('\n');
        written++;
        listeners.forEach(listener -> listener.accept(stamped));
      }
      return stamped;
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to write the log", e);
    } finally {
      lock.unlock();
    }
  }

  public long written() {
    lock.lock();
    try {
      return written;
    } finally {
      lock.unlock();
    }
  }

  /** Closes the log. Later events are discarded. */
  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      out.close();
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to close the log", e);
    } finally {
      lock.unlock();
    }
  }
}
