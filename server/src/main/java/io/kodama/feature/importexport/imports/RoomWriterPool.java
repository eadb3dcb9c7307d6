package io.kodama.feature.importexport.imports;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;

/**
 * Writes the messages of two rooms at a time, so that the importer and the database both keep
 * working. More writers would take the database from the chat. Rooms are finished on the calling
 * thread. Not thread-safe.
 */
final class RoomWriterPool implements AutoCloseable {

  private static final int WRITERS = 2;

  /** Stores the messages of a room. */
  interface Writing {
    void run() throws IOException;
  }

  private record Task(SourceRoom room, Runnable finish) {}

  private final ExecutorService threads =
      Executors.newFixedThreadPool(WRITERS, Thread.ofPlatform().name("import-", 1).factory());
  private final CompletionService<Boolean> completions = new ExecutorCompletionService<>(threads);
  private final IdentityHashMap<Future<Boolean>, Task> running = new IdentityHashMap<>();

  /** Starts writing a room, and waits until a writer is free for the next one. */
  void submit(SourceRoom room, Writing writing, Runnable finish) throws IOException {
    Future<Boolean> written =
        completions.submit(
            () -> {
              writing.run();
              return true;
            });
    running.put(written, new Task(room, finish));
    if (running.size() == WRITERS) {
      finishNext();
    }
  }

  /** Waits until the matching rooms are written and finished. */
  void await(Predicate<SourceRoom> rooms) throws IOException {
    while (running.values().stream().map(Task::room).anyMatch(rooms)) {
      finishNext();
    }
  }

  private void finishNext() throws IOException {
    try {
      Future<Boolean> written = completions.take();
      written.get();
      Objects.requireNonNull(running.remove(written)).finish().run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case RuntimeException failure -> throw failure;
        case Error failure -> throw failure;
        case null, default -> throw new IOException(e);
      }
    }
  }

  /** Interrupts the writers that are still running after a failure, and waits for them. */
  @Override
  public void close() {
    threads.shutdownNow();
    threads.close();
  }
}
